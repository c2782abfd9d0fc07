The libraries of others in the folder lib, unchanged, with the licences that their POMs name.
If a library has several, its home page says how they apply. Many of the jars contain the text of theirs.
The sources of each are in Maven Central, under the coordinates in brackets.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.artifactId}-${library.version} (${library.groupId}:${library.artifactId}:${library.version})
<#list library.licenses as licence>
  licence: ${(licence.name!"")?trim}<#if licence.url?has_content>, ${licence.url?trim}</#if>
</#list>
<#if library.url?has_content>
  home page: ${library.url}
</#if>
</#list>
