@echo off
rem The command line of Understudy for Windows: what the script lab does, without its lock; Jupyter is fetched after the build.
rem It has not been tried on a Windows machine yet.
setlocal EnableExtensions
set "root=%~dp0"
set "root=%root:~0,-1%"
set "private=%root%\.lab"
set "need=Understudy needs a JDK 17 or later (https://adoptium.net); point JAVA_HOME at one."

if not defined JAVA_HOME goto :on_path
set "java=%JAVA_HOME%\bin\java.exe"
if exist "%java%" goto :found
echo lab: JAVA_HOME is %JAVA_HOME%, where there is no bin\java.exe. %need%>&2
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
if %feature% GEQ 17 goto :prepare
echo lab: the Java in %java% is version %version%. %need%>&2
exit /b 2

:prepare
mkdir "%private%\tmp" 2>nul
if not exist "%root%\lib" goto :clone
rem An archive: all is built, and there are no sources. If it is read-only, commands write to a folder of this user.
copy /y nul "%private%\tmp\writable" >nul 2>&1 || set "private=%LOCALAPPDATA%\understudy"
mkdir "%private%\tmp" 2>nul
set "class_path=%root%\lib\*"
goto :run

:clone
set "class_path="
call :bring_up_to_date modules\tools\lab lib built || exit /b 2
set "extra="
if "%~1"=="bench" set "extra=benchmarks"
for %%a in (%*) do if "%%~a"=="--processes" where /q etcd && set "extra=benchmarks"
for %%a in (%*) do for %%o in (--manager --vertx-ha) do if "%%~a"=="%%o" set "extra=managers"
for %%a in (%*) do for %%o in (--help -h) do if "%%~a"=="%%o" set "extra="
if "%extra%"=="benchmarks" call :bring_up_to_date benchmarks benchmarks built-benchmarks || exit /b 2
if "%extra%"=="managers" call :bring_up_to_date modules\engine\managers managers built-managers || exit /b 2

:run
set "compiler=-XX:TieredStopAtLevel=1"
if "%~1"=="store" set "compiler=-XX:+TieredCompilation"
if "%~1"=="backup" set "compiler=-XX:+TieredCompilation"
if "%~1"=="explore" set "compiler=-XX:+TieredCompilation"
if "%~1"=="node" set "compiler=-XX:Tier3DelayOn=1 -XX:Tier3DelayOff=0 -XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600 -XX:Tier3LoadFeedback=10000 -XX:Tier3InvocationThreshold=60 -XX:Tier0InvokeNotifyFreqLog=5 -XX:-UseSerialGC -XX:+UseG1GC -XX:MaxNewSize=32m -XX:MaxGCPauseMillis=20 -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off -Dio.netty.leakDetection.level=disabled -Dvertx.disableContextTimings=true -Dvertx.disableFileCPResolving=true"
"%java%" -XX:+UseSerialGC %compiler% -XX:-UsePerfData -Xshare:auto "-Djava.io.tmpdir=%private%\tmp" -cp "%class_path%" "-Dunderstudy.home=%root%" "-Dunderstudy.private=%private%" dev.understudy.lab.Lab %*
exit /b %errorlevel%

rem Takes a module, and the names of its folder of jars and of its stamp.
:bring_up_to_date
set "module=%root%\%1"
set "jars=%private%\%2"
set "stamp=%private%\%3"
if defined class_path set "class_path=%class_path%;"
set "class_path=%class_path%%jars%\*"
if not exist "%stamp%" goto :build
powershell -NoProfile -Command "$built = (Get-Item -LiteralPath $env:stamp).LastWriteTime; $sources = @(Get-Item $env:root\pom.xml, $env:root\modules\*\pom.xml, $env:root\modules\*\*\pom.xml, $env:module\pom.xml) + @(Get-Item $env:root\modules\*\*\src\main, $env:module\src\main | Get-ChildItem -Recurse); if ($sources | Where-Object { $_.LastWriteTime -gt $built } | Select-Object -First 1) { exit 1 } else { exit 0 }"
if not errorlevel 1 exit /b 0

:build
echo building...>&2
type nul >"%private%\begun"
if exist "%module%\target\lab\lib" rmdir /s /q "%module%\target\lab\lib"
del /q "%module%\target\lab\understudy-*.jar" 2>nul
pushd "%root%"
call mvnw.cmd -B -ntp -Dlab -pl %1 -am package 1>&2
if errorlevel 1 (
  popd
  echo lab: the build failed: what is above says where.>&2
  exit /b 2
)
popd
mkdir "%jars%" 2>nul
del /q "%jars%\*.jar" 2>nul
copy /y "%module%\target\lab\lib\*.jar" "%jars%" >nul
copy /y "%module%\target\lab\understudy-*.jar" "%jars%" >nul
move /y "%private%\begun" "%stamp%" >nul
exit /b 0
