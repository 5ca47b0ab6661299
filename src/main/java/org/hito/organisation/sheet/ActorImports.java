package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Cursor;
import org.hito.platform.NotFound;
import org.hito.platform.PageOf;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the current user's uploaded spreadsheets and their lines. */
@Component
public class ActorImports implements SubjectLoader<ActorImport> {

    private final Organisations organisations;
    private final ImportTable table;
    private final People people;

    ActorImports(Organisations organisations, ImportTable table, People people) {
        this.organisations = organisations;
        this.table = table;
        this.people = people;
    }

    /** Loads one of the current user's imports. */
    public ActorImport get(UUID id) {
        organisations.mustBeKept();
        return table.find(id, people.current().id()).orElseThrow(() -> new NotFound("problem.actor-import-not-found"));
    }

    /** The current user's newest import. */
    public Optional<ActorImport> last() {
        UUID person = people.current().id();
        return table.last(person).flatMap(it -> table.find(it, person));
    }

    /** The invalid lines, in file order. */
    public PageOf<ImportLine> wrong(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.WRONG, after, limit);
    }

    /** Good lines that have nearly the name of another. */
    public PageOf<ImportLine> similar(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.SIMILAR, after, limit);
    }

    /** All wrong lines that have to be corrected in the file. */
    public List<ImportLine> toMend(ActorImport read) {
        List<ImportLine> lines = new ArrayList<>();
        table.inBatches(read.id(), ImportTable.Which.TO_MEND, lines::addAll);
        return lines;
    }

    /** The lines that differ from a registered organisation. */
    PageOf<ImportLine> correcting(ActorImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.Which.CORRECTING, after, limit);
    }

    /** The first good lines, for checking the column mapping. */
    public List<ImportLine> sample(ActorImport read, int limit) {
        return table.lines(read.id(), ImportTable.Which.GOOD, 0, limit);
    }

    @Override
    public ActorImport find(Target target) {
        return get(target.id("problem.actor-import-not-found"));
    }

    @Override
    public String page(ActorImport file) {
        return "/actors/imports/" + file.id();
    }

    /** The number of the line that a cursor points to. */
    static int line(@Nullable String after) {
        Cursor cursor = Cursor.parse(after, 1);
        return cursor == null ? 0 : (int) Math.max(0, Math.min(cursor.number(0), Integer.MAX_VALUE));
    }

    static void mustBeOpen(ActorImport read) {
        if (!read.open()) {
            throw StateMoved.slip("problem.actor-import-done");
        }
    }

    private PageOf<ImportLine> page(ActorImport read, ImportTable.Which which, @Nullable String after, int limit) {
        return PageOf.cut(table.lines(read.id(), which, line(after), limit + 1), limit, it -> Cursor.of(it.number()));
    }
}
