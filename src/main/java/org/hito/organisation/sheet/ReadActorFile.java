package org.hito.organisation.sheet;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.platform.Sha256;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.table.Sheet;
import org.hito.workflow.task.FormCommands;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Reads a file of organisations and says what is good and what is wrong in it; nothing comes into the register. */
@Component
public class ReadActorFile {

    private final SheetReader reader;
    private final SheetWords words;
    private final BroughtFiles files;
    private final ImportProgress progress;
    private final Organisations organisations;
    private final KnownLines known;
    private final FoundCorrections corrections;
    private final Clashes clashes;
    private final ImportTable table;
    private final People people;
    private final Clock clock;
    private final JsonMapper json;
    private final FormCommands commands;

    ReadActorFile(
            SheetReader reader,
            SheetWords words,
            BroughtFiles files,
            ImportProgress progress,
            Organisations organisations,
            KnownLines known,
            FoundCorrections corrections,
            Clashes clashes,
            ImportTable table,
            People people,
            Clock clock,
            JsonMapper json,
            FormCommands commands) {
        this.reader = reader;
        this.words = words;
        this.files = files;
        this.progress = progress;
        this.organisations = organisations;
        this.known = known;
        this.corrections = corrections;
        this.clashes = clashes;
        this.table = table;
        this.people = people;
        this.clock = clock;
        this.json = json;
        this.commands = commands;
    }

    /** @throws ColumnsUnclear where neither the file nor what is told of it says enough */
    @Transactional
    public ActorImport read(String fileName, byte[] content, ColumnsTold told) {
        organisations.mustBeKept();
        try (ImportProgress.Running running = progress.begin(fileName)) {
            Sheet sheet = sheet(fileName, content);
            return read(files.keep(fileName, content), sheet, told, running);
        }
    }

    /** What it holds, without sums and without what a file to mend says of its lines. */
    Sheet sheet(String fileName, byte[] content) {
        return reader.read(fileName, content, words::known)
                .withoutSums(words::sum)
                .withoutNotes(words::note);
    }

    /** The one that was read before makes room, unless it was confirmed. */
    ActorImport read(BroughtFiles.Brought file, Sheet sheet, ColumnsTold told, ImportProgress.Running running) {
        Columns columns = Columns.of(sheet, words, LocaleContextHolder.getLocale(), told);
        sheet.mustHaveLines();
        int lines = sheet.lines().size();
        running.of(3 * lines);
        List<ImportLine> judged = judged(sheet, columns, running);
        running.at(2 * lines);
        UUID person = people.current().id();
        UUID id = UUID.randomUUID();
        table.dropOpen(person);
        table.add(
                new ActorImport(
                        id,
                        file.fileName(),
                        Sha256.hex(file.content()),
                        clock.instant(),
                        ActorImport.Status.PREVIEWED,
                        file.id(),
                        columns.all(),
                        columns.unused(),
                        columns.kind(),
                        sheet.left(),
                        lines,
                        0,
                        lines - judged.size(),
                        0,
                        0,
                        0,
                        null),
                person);
        running.each(judged, some -> table.add(id, some));
        return table.find(id, person).orElseThrow();
    }

    /** All lines but those that say what the register says already. */
    private List<ImportLine> judged(Sheet sheet, Columns columns, ImportProgress.Running running) {
        LineCheck check =
                new LineCheck(commands.form(RegisterOrganisation.class, null).schema(), columns, words, json);
        Set<Integer> unchanged = known.of(sheet.lines(), columns);
        List<ImportLine> checked = new ArrayList<>();
        running.each(sheet.lines(), some -> some.stream()
                .filter(it -> !unchanged.contains(it.number()))
                .map(check::check)
                .forEach(checked::add));
        FoundCorrections.Found found = corrections.in(checked, columns.has(Column.KIND));
        return clashes.alike(
                clashes.found(checked.stream()
                        .filter(it -> !found.same().contains(it.number()))
                        .map(it -> it.correcting(found.lines().get(it.number())))
                        .toList()),
                () -> running.did(1));
    }
}
