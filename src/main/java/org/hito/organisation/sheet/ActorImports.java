package org.hito.organisation.sheet;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.document.sheet.Sheet;
import org.hito.identity.People;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterBatch;
import org.hito.platform.Cursor;
import org.hito.platform.NotFound;
import org.hito.platform.PageOf;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Files that were read: they are looked at, then all good lines of one come into the register, or none. */
@Component
public class ActorImports {

    private final Organisations organisations;
    private final BroughtFiles files;
    private final ImportProgress progress;
    private final Clashes clashes;
    private final RegisterBatch register;
    private final ImportTable table;
    private final People people;
    private final Trail trail;
    private final Clock clock;
    private final TransactionTemplate transaction;

    ActorImports(
            Organisations organisations,
            BroughtFiles files,
            ImportProgress progress,
            Clashes clashes,
            RegisterBatch register,
            ImportTable table,
            People people,
            Trail trail,
            Clock clock,
            TransactionTemplate transaction) {
        this.organisations = organisations;
        this.files = files;
        this.progress = progress;
        this.clashes = clashes;
        this.register = register;
        this.table = table;
        this.people = people;
        this.trail = trail;
        this.clock = clock;
        this.transaction = transaction;
    }

    /** One's own. */
    public ActorImport get(UUID id) {
        organisations.mustBeKept();
        return table.find(id, people.current().id()).orElseThrow(() -> new NotFound("problem.actor-import-not-found"));
    }

    /** The newest of one's own. */
    public Optional<ActorImport> last() {
        UUID person = people.current().id();
        return table.last(person).flatMap(it -> table.find(it, person));
    }

    /** Lines with something wrong, in the order of the file. */
    public PageOf<ImportLine> wrong(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.WRONG, after, limit);
    }

    /** Good lines that have nearly the name of another. */
    public PageOf<ImportLine> similar(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.SIMILAR, after, limit);
    }

    /** Of the wrong lines those that somebody has to mend in the file. */
    public PageOf<ImportLine> toMend(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.TO_MEND, after, limit);
    }

    /** Lines that say something else of a registered organisation than the register. */
    PageOf<ImportLine> correcting(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.CORRECTING, after, limit);
    }

    /** The first good lines, to see that the columns were understood. */
    public List<ImportLine> sample(ActorImport read, int limit) {
        return table.lines(read.id(), ImportTable.Which.GOOD, 0, limit);
    }

    /**
     * All good lines come into the register, in one transaction.
     *
     * @param withoutSimilar leaves out the lines that have nearly the name of another
     */
    public ActorImport confirm(UUID id, boolean withoutSimilar) {
        ActorImport seen = get(id);
        try (ImportProgress.Running running = progress.begin(seen.fileName())) {
            running.of(Math.max(1, seen.good()));
            if (!Boolean.TRUE.equals(transaction.execute(status -> imported(seen, withoutSimilar, running)))) {
                throw StateMoved.slip("problem.actor-import-moved");
            }
        }
        return get(id);
    }

    /** Forgets what was read; the file is mended and brought again. */
    @Transactional
    public void discard(UUID id) {
        get(id);
        table.lock(id);
        ActorImport read = get(id);
        mustBeOpen(read);
        table.drop(id);
        files.forget(read.file());
    }

    /** False if a line has lost its place to somebody since it was shown; then nothing comes in, and the line says why. */
    private boolean imported(ActorImport seen, boolean withoutSimilar, ImportProgress.Running running) {
        register.lock();
        table.lock(seen.id());
        ActorImport now = get(seen.id());
        mustBeOpen(now);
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
        running.each(made, some -> register.add(some, seen.id()));
        table.confirmed(seen.id(), made.size(), clock.instant());
        if (now.bad() == 0) {
            files.forget(now.file());
        }
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "actor.organisations-imported")
                .with("import", seen.id().toString())
                .with("file", seen.fileName())
                .with("sha256", seen.sha256())
                .with("count", made.size())
                .with("leftOut", now.lines() - now.unchanged() - made.size()));
        return true;
    }

    private static void mustBeOpen(ActorImport read) {
        if (!read.open()) {
            throw StateMoved.slip("problem.actor-import-done");
        }
    }

    private PageOf<ImportLine> page(ActorImport read, ImportTable.Which which, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        int line = cursor == null ? 0 : Math.toIntExact(Math.min(cursor.number(0), Integer.MAX_VALUE));
        return PageOf.cut(table.lines(read.id(), which, line, limit + 1), limit, it -> Cursor.of(it.number()));
    }
}
