package org.hito.organisation.sheet;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.identity.People;
import org.hito.organisation.register.RegisterOrganisation;
import org.hito.platform.Sha256;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.MappingSummary;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.RowRanges;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Upload;
import org.hito.workflow.task.FormCommands;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Validates the rows of an upload and stores them as a preview. The register does not change. */
@Component
class ReadActorFile {

    private final SheetWords words;
    private final KnownLines known;
    private final FoundCorrections corrections;
    private final Clashes clashes;
    private final ImportTable table;
    private final People people;
    private final Clock clock;
    private final JsonMapper json;
    private final FormCommands commands;

    ReadActorFile(
            SheetWords words,
            KnownLines known,
            FoundCorrections corrections,
            Clashes clashes,
            ImportTable table,
            People people,
            Clock clock,
            JsonMapper json,
            FormCommands commands) {
        this.words = words;
        this.known = known;
        this.corrections = corrections;
        this.clashes = clashes;
        this.table = table;
        this.people = people;
        this.clock = clock;
        this.json = json;
        this.commands = commands;
    }

    /** Replaces the user's previous preview, unless that was confirmed. */
    ActorImport read(Upload upload, ImportProgress.Task progress) {
        Columns columns = Columns.of(upload.mapping().sheet());
        LineCheck check =
                new LineCheck(commands.form(RegisterOrganisation.class, null).schema(), columns, words, json);
        Set<Integer> unchanged = known.of(columns);
        List<Sheet.Line> others = columns.lines().stream()
                .filter(it -> !unchanged.contains(it.number()))
                .toList();
        // Each row is validated, compared with similar names, and stored.
        progress.expect(3 * others.size());
        List<ImportLine> checked = new ArrayList<>();
        progress.inBatches(others, batch -> batch.forEach(it -> checked.add(check.check(it))));
        List<Integer> notFirms = IntStream.range(0, others.size())
                .filter(it -> checked.get(it).good() && check.ignoresFirmData(others.get(it)))
                .mapToObj(it -> others.get(it).number())
                .toList();
        List<ImportLine> judged = compareWithRegister(checked, columns, progress);
        int lines = columns.lines().size();
        UUID person = people.current().id();
        UUID id = UUID.randomUUID();
        table.dropOpen(person);
        table.add(
                new ActorImport(
                        id,
                        upload.fileName(),
                        Sha256.hex(upload.files().get(0).content()),
                        clock.instant(),
                        ActorImport.Status.PREVIEWED,
                        upload.id(),
                        columns.all(),
                        columns.unused(),
                        columns.kind(),
                        columns.mapped().sheet().left().stream()
                                .filter(it -> SkippedPart.of(it).isPresent())
                                .toList(),
                        summary(upload.mapping(), notFirms),
                        lines,
                        0,
                        lines - judged.size(),
                        0,
                        0,
                        0,
                        null),
                person);
        progress.inBatches(judged, some -> table.add(id, some));
        return table.find(id, person).orElseThrow();
    }

    private static MappingSummary summary(Mapping mapping, List<Integer> notFirms) {
        MappingSummary summary = MappingSummary.of(mapping);
        List<Remark> remarks = new ArrayList<>(summary.remarks());
        if (!notFirms.isEmpty()) {
            remarks.add(Remark.of("FIRM_DATA_IGNORED", Message.of("actor.import.firms-only", RowRanges.of(notFirms)))
                    .inRows(notFirms));
        }
        return new MappingSummary(summary.sheets(), remarks);
    }

    /** Marks corrections, conflicts and similar names, and drops the rows that change nothing. */
    private List<ImportLine> compareWithRegister(
            List<ImportLine> checked, Columns columns, ImportProgress.Task progress) {
        FoundCorrections.Found found = corrections.in(checked, columns.has(Column.KIND));
        return clashes.alike(
                clashes.found(checked.stream()
                        .filter(it -> !found.same().contains(it.number()))
                        .map(it -> it.correcting(found.lines().get(it.number())))
                        .toList()),
                () -> progress.advance(1));
    }
}
