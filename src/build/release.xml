<?xml version="1.0" encoding="UTF-8"?>
<!-- The archive that an operator unpacks. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>release</id>
  <formats>
    <format>zip</format>
  </formats>
  <files>
    <file>
      <source>${project.build.directory}/${project.build.finalName}.jar</source>
    </file>
    <file>
      <source>${project.build.directory}/frontend/META-INF/THIRD-PARTY-NOTICES.txt</source>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>src/packaging</directory>
      <outputDirectory/>
      <includes>
        <include>*.sh</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>src/packaging</directory>
      <outputDirectory/>
      <excludes>
        <exclude>*.sh</exclude>
      </excludes>
    </fileSet>
    <!-- These keep their paths, so that the links between them work. -->
    <fileSet>
      <includes>
        <include>.github/SECURITY.md</include>
        <include>CONTRIBUTING.md</include>
        <include>LICENSE</include>
        <include>README.md</include>
        <include>bpmn/**</include>
        <include>forms/**</include>
        <include>src/docs/**</include>
        <include>src/main/frontend/img/help-method-en.png</include>
        <include>src/test/resources/region/**</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
