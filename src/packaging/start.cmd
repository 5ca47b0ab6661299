@echo off
rem Starts Hito on Windows, like `java -jar hito.jar`. HITO_JAVA has the JVM options.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
"%JAVA%" -version >nul 2>&1
if errorlevel 1 goto needsJava
"%JAVA%" -XshowSettings:properties -version 2>&1 | findstr /r /c:"java.specification.version = 2[5-9]" /c:"java.specification.version = [3-9][0-9]" >nul
if errorlevel 1 goto needsJava
"%JAVA%" -XX:+ExitOnOutOfMemoryError %HITO_JAVA% -jar "%~dp0hito.jar" %*
if not errorlevel 1 exit /b 0
goto failed

:needsJava
echo Hito needs Java 25 or newer. Install it, for example from https://adoptium.net, and start Hito again. 1>&2

:failed
set "STATUS=%errorlevel%"
rem After a double click, the window would close before its message can be read.
if "%~1"=="" if not defined CI pause
exit /b %STATUS%
