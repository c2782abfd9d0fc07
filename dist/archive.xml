<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>zip</format>
  </formats>
  <baseDirectory>understudy-${project.version}</baseDirectory>

  <files>
    <file>
      <source>README.md</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>target/THIRD-PARTY.txt</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>../modules/engine/launch/src/main/resources/dev/understudy/launch/member.flags</source>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
  </files>

  <fileSets>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>lab</include>
        <include>mvnw</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>lab.cmd</include>
        <include>mvnw.cmd</include>
        <include>.mvn/wrapper/maven-wrapper.properties</include>
        <include>.binder/**</include>
        <include>.devcontainer/**</include>
        <include>LICENSE</include>
        <include>SECURITY.md</include>
        <include>docs/**</include>
        <include>benchmarks/results/**</include>
        <include>benchmarks/sofajraft/**</include>
        <include>notebooks/**</include>
        <include>exercises/*/**</include>
        <include>exercises/README.md</include>
        <include>exercises/pom.xml</include>
        <!-- What the pages link to. The step archive of .ci/run finds a link that is dead. -->
        <include>CONTRIBUTING.md</include>
        <include>.ci/consumer/**</include>
        <include>benchmarks/README.md</include>
        <include>benchmarks/src/main/java/**</include>
        <include>modules/README.md</include>
        <include>modules/*/*/README.md</include>
        <include>modules/*/*/src/main/**/*.java</include>
        <include>modules/**/NodesPageScenarioTest.java</include>
        <include>modules/**/OrdersChaosTest.java</include>
        <include>modules/**/OwnNodeExampleTest.java</include>
        <include>modules/**/OwnNodesChaosTest.java</include>
        <include>modules/**/PaymentsChaosTest.java</include>
        <include>modules/**/ReadmeExampleTest.java</include>
      </includes>
      <excludes>
        <exclude>**/target/**</exclude>
        <exclude>**/pages/**</exclude>
        <exclude>**/.ipynb_checkpoints/**</exclude>
        <exclude>exercises/src/**</exclude>
        <exclude>exercises/checks-pom.xml</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>container</directory>
      <outputDirectory>dist/container</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- The modules of the BOM, as a Maven repository. The profile dist has deployed them there. -->
    <fileSet>
      <directory>target/repository</directory>
      <outputDirectory>repository</outputDirectory>
      <excludes>
        <exclude>%regex[dev.understudy.understudy(-(lesson|lab|benchmarks|exercises|dist))?([/\\].*)?]</exclude>
        <exclude>%regex[.*understudy-(?!cluster|storage|editor).*-tests\.jar.*]</exclude> <!-- these three have helpers for other tests -->
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>

  <!-- What the script lab finds here it need not build. -->
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <fileMode>0644</fileMode>
    </dependencySet>
  </dependencySets>
</assembly>
