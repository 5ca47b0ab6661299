package org.hito;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import org.hito.admin.backup.BackupCommands;
import org.hito.admin.backup.Outcome;
import org.hito.platform.startup.ProgramVersion;
import org.hito.platform.startup.StartupRefused;
import org.hito.workflow.engine.CheckModels;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the arguments of {@code java -jar hito.jar}. Spring settings may appear anywhere. Every other argument must be a
 * known command or option, so that a typing error never starts a server.
 */
@Command(
        name = "java -jar hito.jar",
        description = "Without a command, starts the Hito server.",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = HitoCommandLine.Version.class,
        subcommands = HelpCommand.class,
        footerHeading = "%nSettings:%n",
        footer = {
            "  Write them as --name=value, before or after the command. A command needs",
            "  the same settings as the server, for example:",
            "    --hito.data-dir=/var/lib/hito/data",
            "    --spring.config.additional-location=file:/etc/hito/"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success.",
            "1:The command failed, or a check found problems.",
            "2:The command line is wrong. Nothing was done.",
            "3:The backup was restored, but its data have problems."
        })
public final class HitoCommandLine implements Callable<Integer> {

    private static final int OK = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final int RESTORED_WITH_PROBLEMS = 3;

    /** Never returned to the system. */
    private static final int START_SERVER = -1;

    private static final Set<String> OWN_OPTIONS = Set.of("help", "version", "replace", "live");
    private static final Set<String> SPRING_SWITCHES = Set.of("debug", "trace");

    private final PrintStream out;
    private final PrintStream err;
    private final List<String> settings = new ArrayList<>();

    @Option(
            names = "--replace",
            scope = ScopeType.INHERIT,
            description = "With restore: move the existing embedded data aside.")
    private boolean replace;

    @Option(
            names = "--live",
            scope = ScopeType.INHERIT,
            description = "With restore: this is the live installation, so let it send mail, webhooks and checkpoints.")
    private boolean live;

    private HitoCommandLine(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** @return the exit code, or empty if the arguments ask for the server */
    public static OptionalInt run(PrintStream out, PrintStream err, String... arguments) {
        int code = new HitoCommandLine(out, err).execute(arguments);
        return code == START_SERVER ? OptionalInt.empty() : OptionalInt.of(code);
    }

    private int execute(String... arguments) {
        List<String> words = new ArrayList<>();
        for (String argument : arguments) {
            if (isSetting(argument)) {
                settings.add(argument);
                warnIfUnqualified(argument);
            } else if (!argument.isBlank()) {
                words.add(argument);
            }
        }
        if (words.isEmpty()) {
            return START_SERVER;
        }
        return new CommandLine(this)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setParameterExceptionHandler(this::wrongUsage)
                .setExecutionExceptionHandler(this::failed)
                .execute(words.toArray(String[]::new));
    }

    private static boolean isSetting(String argument) {
        if (!argument.startsWith("--")) {
            return false;
        }
        String name = name(argument);
        return !OWN_OPTIONS.contains(name)
                && (argument.contains("=") || name.contains(".") || SPRING_SWITCHES.contains(name));
    }

    private static String name(String option) {
        return option.substring(2).split("=", 2)[0];
    }

    /** Such a name is valid, because a settings file may use it as a placeholder, but it is more often a mistake. */
    private void warnIfUnqualified(String setting) {
        String name = name(setting);
        if (!name.contains(".") && !SPRING_SWITCHES.contains(name)) {
            err.printf(
                    "Warning: --%s is not a setting of Hito. Settings have full names, such as --hito.data-dir or --server.port.%n",
                    name);
        }
    }

    private int wrongUsage(ParameterException mistake, String[] words) {
        CommandLine command = mistake.getCommandLine();
        if (mistake instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
            err.printf(
                    "%s: '%s'%n",
                    command.getParent() == null ? "Unknown command" : "Unexpected argument",
                    unmatched.getUnmatched().get(0));
        } else {
            err.println(mistake.getMessage());
        }
        if (mistake instanceof UnmatchedArgumentException unmatched) {
            unmatched.getSuggestions().stream().findFirst().ifPresent(it -> err.printf("Did you mean '%s'?%n", it));
        }
        err.printf(
                "Write settings as --name=value. For help, run: %s --help%n",
                command.getCommandSpec().qualifiedName());
        return USAGE;
    }

    private int failed(Exception failure, CommandLine command, ParseResult parsed) {
        if (failure instanceof StartupRefused) {
            err.println(failure.getMessage());
        } else {
            failure.printStackTrace(err);
        }
        return FAILED;
    }

    @Override
    public Integer call() {
        return start();
    }

    @Command(name = "start", description = "Start the server. This is the default.")
    int start() {
        if (replace || live) {
            err.printf(
                    "%1$s belongs to a restore: java -jar hito.jar restore FILE %1$s%n",
                    replace ? "--replace" : "--live");
            return USAGE;
        }
        return START_SERVER;
    }

    @Command(name = "backup", description = "Write a self-contained backup. The server may be running.")
    int backup(@Parameters(paramLabel = "FOLDER", description = "Where the backup is written.") Path folder) {
        out.println(BackupCommands.with(settings).backup(folder));
        return OK;
    }

    @Command(name = "check", description = "Restore a backup into a temporary database and verify it.")
    int check(@Parameters(paramLabel = "FILE", description = "The backup, a zip file.") Path file) {
        return report(BackupCommands.with(settings).check(file), FAILED);
    }

    @Command(name = "restore", description = "Restore a backup and verify it. Stop the server first.")
    int restore(@Parameters(paramLabel = "FILE", description = "The backup, a zip file.") Path file) {
        out.println("Restoring and verifying the backup. This can take several minutes; do not start Hito meanwhile.");
        return report(BackupCommands.with(settings).restore(file, replace, live), RESTORED_WITH_PROBLEMS);
    }

    @Command(
            name = "hold-messages",
            description = "Keep a database that another tool restored from sending messages. Stop the server first.")
    int holdMessages() {
        out.println(BackupCommands.with(settings).holdMessages());
        return OK;
    }

    @Command(name = "join", description = "Prepare the data folder of a second instance on the same database.")
    int join() {
        out.println(BackupCommands.with(settings).join());
        return OK;
    }

    @Command(
            name = "reset-admin",
            description = "Print a one-time link that lets an administrator in again, and remove their passkeys.")
    int resetAdmin(
            @Parameters(paramLabel = "USERNAME", description = "The administrator's username.") String username) {
        out.println(BackupCommands.with(settings).resetAdministrator(username));
        return OK;
    }

    @Command(name = "check-models", description = "Validate a folder of regional models and forms.")
    int checkModels(@Parameters(paramLabel = "FOLDER", description = "The folder for hito.models-dir.") Path folder) {
        return CheckModels.usable(folder, out) ? OK : FAILED;
    }

    private int report(Outcome outcome, int withProblems) {
        (outcome.verified() ? out : err).println(outcome.message());
        return outcome.verified() ? OK : withProblems;
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Hito " + ProgramVersion.current()};
        }
    }
}
