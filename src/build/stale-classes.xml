<?xml version="1.0" encoding="UTF-8"?>
<!-- Deletes the class files that must be compiled again. The compiler then compiles whatever is missing. Called from pom.xml. -->
<project name="stale-classes" default="delete" xmlns:if="ant:if" xmlns:unless="ant:unless">

  <property name="out" value="${project.build.directory}"/>

  <target name="delete">
    <!-- classes whose source file was deleted or moved -->
    <union id="orphans">
      <fileset dir="${out}/classes" includes="**/*.class" erroronmissingdir="false">
        <present present="srconly" targetdir="src/main/java">
          <regexpmapper from="^([^$]*)(\$.*)?\.class" to="\1.java"/>
        </present>
      </fileset>
      <fileset dir="${out}/test-classes" includes="**/*.class" erroronmissingdir="false">
        <present present="srconly" targetdir="src/test/java">
          <regexpmapper from="^([^$]*)(\$.*)?\.class" to="\1.java"/>
        </present>
      </fileset>
    </union>
    <condition property="everything">
      <or>
        <istrue value="${hito.rebuild}"/>
        <not>
          <filesmatch file1="pom.xml" file2="${out}/compiled-with/pom.xml"/>
        </not>
        <resourcecount refid="orphans" when="greater" count="0"/>
      </or>
    </condition>

    <sequential if:set="everything">
      <delete includeemptydirs="true" quiet="true">
        <fileset dir="${out}" includes="classes/,test-classes/,launcher/,compiled-with/,frontend.stamp" erroronmissingdir="false"/>
      </delete>
      <copy file="pom.xml" todir="${out}/compiled-with"/>
    </sequential>

    <!-- changed classes, and the classes and tests that refer to them directly -->
    <depend unless:set="everything" srcdir="src/main/java:src/test/java" destdir="${out}/classes:${out}/test-classes"
            cache="${out}/compiled-with"/>
  </target>
</project>
