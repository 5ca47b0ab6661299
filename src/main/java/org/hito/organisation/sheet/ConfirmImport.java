package org.hito.organisation.sheet;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterBatch;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.UploadStore;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Registers all good lines of an uploaded file, or none. It manages its own transaction, because conflicts that it
 * finds are stored although the command fails.
 */
@CommandRoute(
        name = "confirm-import",
        summary = "Import all valid rows of organisations; 409 if one was registered in the meantime",
        page = "/actors/imports/{id}/confirm",
        api = "POST /api/actor-imports/{id}/confirm",
        operation = "import_confirm",
        optionalBody = true,
        notice = "actor.import.imported",
        errors = CommandRoute.Errors.ALL,
        transactional = false)
public class ConfirmImport implements InputCommand<ActorImport, ConfirmImport.SentConfirmation, ActorImport> {

    /** @param leaveOutSimilar whether to skip lines whose name is almost that of another organisation */
    public record SentConfirmation(@Nullable Boolean leaveOutSimilar) {}

    private final ActorImports imports;
    private final Organisations organisations;
    private final UploadStore files;
    private final ImportProgress progress;
    private final Clashes clashes;
    private final RegisterBatch register;
    private final ImportTable table;
    private final Trail trail;
    private final Clock clock;
    private final TransactionTemplate transaction;

    ConfirmImport(
            ActorImports imports,
            Organisations organisations,
            UploadStore files,
            ImportProgress progress,
            Clashes clashes,
            RegisterBatch register,
            ImportTable table,
            Trail trail,
            Clock clock,
            TransactionTemplate transaction) {
        this.imports = imports;
        this.organisations = organisations;
        this.files = files;
        this.progress = progress;
        this.clashes = clashes;
        this.register = register;
        this.table = table;
        this.trail = trail;
        this.clock = clock;
        this.transaction = transaction;
    }

    @Override
    public Permission permission(ActorImport file) {
        return organisations.permission();
    }

    @Override
    public ActorImport execute(ActorImport file, SentConfirmation input, InputCheck check) {
        boolean withoutSimilar = Boolean.TRUE.equals(input.leaveOutSimilar());
        try (ImportProgress.Task running = progress.begin(file.fileName())) {
            running.expect(file.good());
            if (!Boolean.TRUE.equals(transaction.execute(status -> imported(file, withoutSimilar, running)))) {
                throw StateMoved.slip("problem.actor-import-moved");
            }
        }
        return imports.get(file.id());
    }

    /** Returns false, and marks the lines, if some of them have been registered since the preview. */
    private boolean imported(ActorImport seen, boolean withoutSimilar, ImportProgress.Task running) {
        register.lock();
        table.lock(seen.id());
        ActorImport now = imports.get(seen.id());
        ActorImports.mustBeOpen(now);
        List<ImportLine> good = table.lines(seen.id(), ImportTable.Which.GOOD, 0, Sheet.MAX_LINES);
        List<ImportLine> taken =
                clashes.found(good).stream().filter(it -> !it.good()).toList();
        if (!taken.isEmpty()) {
            table.spoil(seen.id(), taken);
            return false;
        }
        List<Organisation> made = good.stream()
                .filter(it -> !withoutSimilar || it.similar() == null)
                .map(it -> Objects.requireNonNull(it.facts()).organisation(UUID.randomUUID()))
                .toList();
        if (made.isEmpty()) {
            throw StateMoved.slip("problem.actor-import-nothing");
        }
        running.inBatches(made, some -> register.add(some, seen.id()));
        table.confirmed(seen.id(), made.size(), clock.instant());
        if (now.bad() == 0) {
            files.delete(now.file());
        }
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "actor.organisations-imported")
                .with("import", seen.id().toString())
                .with("file", seen.fileName())
                .with("sha256", seen.sha256())
                .with("count", made.size())
                .with("leftOut", now.lines() - now.unchanged() - made.size()));
        return true;
    }
}
