package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.organisation.register.Organisations;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the current user's uploaded spreadsheets and their lines. */
@Component
public class OrganisationImportLoader implements SubjectLoader<OrganisationImport> {

    private final Organisations organisations;
    private final ImportTable table;
    private final People people;

    OrganisationImportLoader(Organisations organisations, ImportTable table, People people) {
        this.organisations = organisations;
        this.table = table;
        this.people = people;
    }

    /** Loads one of the current user's imports. */
    public OrganisationImport get(UUID id) {
        organisations.requireEditor();
        return table.find(id, people.current().id()).orElseThrow(() -> new NotFound("problem.actor-import-not-found"));
    }

    /** The current user's newest import. */
    public Optional<OrganisationImport> last() {
        UUID person = people.current().id();
        return table.last(person).flatMap(it -> table.find(it, person));
    }

    /** The invalid lines, in file order. */
    public PageOf<ImportLine> wrong(OrganisationImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.LineFilter.WRONG, after, limit);
    }

    /** Good lines that have nearly the name of another. */
    public PageOf<ImportLine> similar(OrganisationImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.LineFilter.SIMILAR, after, limit);
    }

    /** All wrong lines that have to be corrected in the file. */
    public List<ImportLine> linesToFix(OrganisationImport read) {
        List<ImportLine> lines = new ArrayList<>();
        table.inBatches(read.id(), ImportTable.LineFilter.TO_MEND, lines::addAll);
        return lines;
    }

    /** The lines that differ from a registered organisation. */
    PageOf<ImportLine> correcting(OrganisationImport read, @Nullable String after, int limit) {
        return page(read, ImportTable.LineFilter.CORRECTING, after, limit);
    }

    /** The first good lines, for checking the column mapping. */
    public List<ImportLine> sample(OrganisationImport read, int limit) {
        return table.lines(read.id(), ImportTable.LineFilter.GOOD, 0, limit);
    }

    @Override
    public OrganisationImport find(Target target) {
        return get(target.id("problem.actor-import-not-found"));
    }

    @Override
    public String title(OrganisationImport file) {
        return file.fileName();
    }

    @Override
    public String page(OrganisationImport file) {
        return "/actors/imports/" + file.id();
    }

    /** The number of the line that a cursor points to. */
    static int line(@Nullable String after) {
        Cursor cursor = Cursor.parse(after, 1);
        return cursor == null ? 0 : (int) Math.max(0, Math.min(cursor.number(0), Integer.MAX_VALUE));
    }

    static void mustBeOpen(OrganisationImport read) {
        if (!read.open()) {
            throw StateConflict.harmless("problem.actor-import-done");
        }
    }

    private PageOf<ImportLine> page(
            OrganisationImport read, ImportTable.LineFilter lineFilter, @Nullable String after, int limit) {
        return PageOf.cut(
                table.lines(read.id(), lineFilter, line(after), limit + 1), limit, it -> Cursor.of(it.number()));
    }
}
