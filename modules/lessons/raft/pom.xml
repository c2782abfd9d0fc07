<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.understudy</groupId>
    <artifactId>understudy-lesson</artifactId>
    <version>1.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>understudy-raft</artifactId>
  <name>Understudy :: raft</name>
  <description>Raft: a log that is replicated by an elected leader</description>

  <dependencies>
    <dependency>
      <!-- Only for ServerSubject, which needs package-private state of RaftServer. -->
      <groupId>dev.understudy</groupId>
      <artifactId>understudy-chaos</artifactId>
      <version>${project.version}</version>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
