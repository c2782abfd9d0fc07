@echo off
rem The command line of Understudy for Windows: what the script lab does, without its lock; Jupyter is fetched after the build.
rem .ci/windows tries it under Wine, whose cmd ignores the conditions of the operators "and" and "or": use "if errorlevel".
setlocal EnableExtensions DisableDelayedExpansion
set "root=%~dp0"
set "root=%root:~0,-1%"
set "private=%root%\.lab"
set "need=Understudy needs a JDK 25 or later (https://adoptium.net); point JAVA_HOME at one."

if not defined JAVA_HOME goto :on_path
set "java=%JAVA_HOME%\bin\java.exe"
if exist "%java%" goto :found
echo lab: JAVA_HOME is "%JAVA_HOME%", where there is no bin\java.exe. %need%>&2
exit /b 2
:on_path
set "java="
for %%j in (java.exe) do set "java=%%~$PATH:j"
if defined java goto :found
echo lab: no JAVA_HOME, and no java on the PATH. %need%>&2
exit /b 2

:found
set "version="
for /f "tokens=2,3" %%u in ('call "%java%" -version 2^>^&1') do if "%%u"=="version" set "version=%%~v"
if not defined version set "version=0"
for /f "tokens=1 delims=.-+" %%v in ("%version%") do set "feature=%%v"
if %feature% GEQ 25 goto :prepare
echo lab: the Java in %java% is version %version%. %need%>&2
exit /b 2

:prepare
rem The launcher of Java opens a file only if the code page of the system has all characters of its path.
"%java%" -fullversion "@%~f0" >nul 2>&1
if not errorlevel 1 goto :reachable
echo lab: Java cannot open this folder, because its path has characters of another language than the system's. Move it, for example to %SystemDrive%\understudy.>&2
exit /b 2
:reachable
mkdir "%private%\tmp" 2>nul
if not exist "%root%\lib" goto :clone
rem An archive: all is built, and there are no sources. If it is read-only, commands write to a folder of this user.
copy /y nul "%private%\tmp\writable" >nul 2>&1
if errorlevel 1 set "private=%LOCALAPPDATA%\understudy"
mkdir "%private%\tmp" 2>nul
set "class_path=%root%\lib\*"
goto :run

:clone
set "class_path="
call :bring_up_to_date modules\tools\lab lib built
if errorlevel 1 exit /b 2
set "extra="
if "%~1"=="bench" set "extra=benchmarks"
for %%a in (%*) do for %%o in (--manager --vertx-ha) do if "%%~a"=="%%o" set "extra=managers"
for %%a in (%*) do for %%o in (--help -h) do if "%%~a"=="%%o" set "extra="
if "%extra%"=="benchmarks" call :bring_up_to_date benchmarks benchmarks built-benchmarks
if "%extra%"=="managers" call :bring_up_to_date modules\engine\managers managers built-managers
if defined extra if errorlevel 1 exit /b 2

:run
rem A JVM lets its command line override these variables, so each flag of ours that they set too is left out.
setlocal EnableDelayedExpansion
set "theirs=: !JAVA_TOOL_OPTIONS! !JDK_JAVA_OPTIONS! !_JAVA_OPTIONS!"
set "theirs=%theirs:"=%"
endlocal & set "theirs=%theirs%"
set "collector="
for %%c in (Serial Parallel G1 Z Shenandoah Epsilon) do call :if_theirs +Use%%cGC collector
if defined collector set "theirs=%theirs% UseSerialGC UseG1GC"
set "young="
for %%n in (NewSize NewRatio) do call :if_theirs %%n young
if defined young set "theirs=%theirs% -Xmn"
set "flags="
call :offer "-XX:+UseSerialGC"
call :offer "-XX:-UsePerfData"
set "is_short=yes"
for %%c in (store backup explore play node) do if "%~1"=="%%c" set "is_short="
if defined is_short call :offer "-XX:TieredStopAtLevel=1"
set "file=%root%\modules\engine\launch\src\main\resources\dev\understudy\launch\member.flags"
if exist "%root%\lib" set "file=%root%\lib\member.flags"
if "%~1"=="node" for /f "usebackq eol=# tokens=1" %%f in ("%file%") do call :offer "%%f"
set temporary="-Djava.io.tmpdir=%private%\tmp"
if not "%theirs:java.io.tmpdir=%"=="%theirs%" set "temporary="
rem A variable keeps the characters that the launcher would replace: see WindowsArguments.
set UNDERSTUDY_ARGUMENTS=%*
rem The output is UTF-8. The console gets its own code page back afterwards, unless that may clear its screen.
set "page="
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set "page=%%p"
for %%p in (932 936 949 950) do if "%page%"==" %%p" set "page="
chcp 65001 <nul >nul 2>&1
"%java%" %flags% %temporary% -cp "%class_path%" "-Dunderstudy.home=%root%" "-Dunderstudy.private=%private%" -Dunderstudy.arguments=UNDERSTUDY_ARGUMENTS dev.understudy.lab.Lab %*
set "status=%errorlevel%"
if defined page chcp %page% <nul >nul 2>&1
exit /b %status%

rem Adds a flag, unless the user's options have its name.
:offer
set "name=%~1"
set "name=%name:-XX:+=%"
set "name=%name:-XX:-=%"
set "name=%name:-XX:=%"
if "%name:~0,4%"=="-Xmn" set "name=-Xmn"
set "is_set="
for /f "delims==" %%n in ("%name%") do call :if_theirs %%n is_set
if not defined is_set set "flags=%flags% %~1"
exit /b 0

rem Takes a text, and a variable to define if the user's options contain that text.
:if_theirs
call set "rest=%%theirs:%1=%%"
if not "%rest%"=="%theirs%" set "%2=yes"
exit /b 0

rem Takes a module, and the names of its folder of jars and of its stamp.
:bring_up_to_date
set "module=%root%\%1"
set "jars=%private%\%2"
set "stamp=%private%\%3"
if defined class_path set "class_path=%class_path%;"
set "class_path=%class_path%%jars%\*"
if not exist "%stamp%" goto :build
powershell -NoProfile -Command "$built = (Get-Item -LiteralPath $env:stamp).LastWriteTime; $sources = @(Get-Item $env:root\pom.xml, $env:root\modules\*\pom.xml, $env:root\modules\*\*\pom.xml, $env:module\pom.xml) + @(Get-Item $env:root\modules\*\*\src\main, $env:module\src\main | Get-ChildItem -Recurse); if ($sources | Where-Object { $_.LastWriteTime -gt $built } | Select-Object -First 1) { exit 1 } else { exit 0 }"
if not errorlevel 1 goto :install

:build
echo building...>&2
type nul >"%private%\begun"
if exist "%module%\target\lab\lib" rmdir /s /q "%module%\target\lab\lib"
del /q "%module%\target\lab\understudy-*.jar" 2>nul
pushd "%root%"
call mvnw.cmd -B -ntp -Dquick -pl %1 -am package 1>&2
if errorlevel 1 (
  popd
  echo lab: the build failed: what is above says where.>&2
  exit /b 2
)
popd
if exist "%jars%.new" rmdir /s /q "%jars%.new"
mkdir "%jars%.part" 2>nul
del /q "%jars%.part\*.jar" 2>nul
copy /y "%module%\target\lab\lib\*.jar" "%jars%.part" >nul
if not errorlevel 1 copy /y "%module%\target\lab\understudy-*.jar" "%jars%.part" >nul
if not errorlevel 1 move "%jars%.part" "%jars%.new" >nul
if errorlevel 1 goto :unwritable
move /y "%private%\begun" "%stamp%" >nul

rem Windows renames no folder in which a jar is open. So all jars are replaced or none, and the next command tries again.
:install
if not exist "%jars%.new" exit /b 0
if exist "%jars%.old" rmdir /s /q "%jars%.old" 2>nul
if exist "%jars%" ren "%jars%" %2.old 2>nul
if not exist "%jars%" ren "%jars%.new" %2
if not exist "%jars%" goto :unwritable
if exist "%jars%.new" echo lab: a kernel or a cluster still uses the previous build, so this command does too. End them to get the new one.>&2
exit /b 0

:unwritable
echo lab: cannot write to "%jars%".>&2
exit /b 2
