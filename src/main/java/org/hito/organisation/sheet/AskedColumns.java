package org.hito.organisation.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.Organisations;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Asks whoever brings a file what its columns hold, where the headings do not say it. The answer is kept for their next file with
 * the same headings, and can be corrected as long as the file is.
 */
@Component
public class AskedColumns {

    private static final int EXAMPLES = 3;

    private final ReadActorFile reading;
    private final BroughtFiles files;
    private final ImportProgress progress;
    private final KnownShapes shapes;
    private final SheetWords words;
    private final Organisations organisations;

    AskedColumns(
            ReadActorFile reading,
            BroughtFiles files,
            ImportProgress progress,
            KnownShapes shapes,
            SheetWords words,
            Organisations organisations) {
        this.reading = reading;
        this.files = files;
        this.progress = progress;
        this.shapes = shapes;
        this.words = words;
        this.organisations = organisations;
    }

    /**
     * A file that was brought.
     *
     * @param read what was read of it; null if somebody has to look at its columns first
     */
    public record Brought(UUID file, @Nullable ActorImport read) {}

    /**
     * What is asked of a file.
     *
     * @param kind of all lines, as it was told before
     */
    public record Asked(String fileName, List<AskedColumn> columns, @Nullable ActorKind kind) {}

    /**
     * @param letter as spreadsheets call it
     * @param examples the first words that stand in it
     * @param column what it is taken for; null if it is not used
     */
    public record AskedColumn(String letter, String heading, List<String> examples, @Nullable Column column) {

        boolean empty() {
            return heading.isEmpty() && examples.isEmpty();
        }
    }

    @Transactional
    public Brought bring(String fileName, byte[] content) {
        organisations.mustBeKept();
        try (ImportProgress.Running running = progress.begin(fileName)) {
            Sheet sheet = reading.sheet(fileName, content);
            sheet.mustHaveLines();
            Optional<ColumnsTold> before = shapes.of(sheet.header());
            BroughtFiles.Brought file = files.keep(fileName, content);
            boolean clear = before.isPresent() || clear(sheet.header());
            return new Brought(
                    file.id(), clear ? reading.read(file, sheet, before.orElse(ColumnsTold.NOTHING), running) : null);
        }
    }

    /** @param told what was answered already, if it could not be taken */
    public Asked asked(UUID file, @Nullable ColumnsTold told) {
        organisations.mustBeKept();
        BroughtFiles.Brought brought = files.get(file);
        Sheet sheet = reading.sheet(brought.fileName(), brought.content());
        ColumnsTold known = told != null ? told : shapes.of(sheet.header()).orElse(ColumnsTold.NOTHING);
        List<@Nullable Column> columns = known.columns() != null ? known.columns() : said(sheet.header());
        List<AskedColumn> asked = new ArrayList<>();
        for (int i = 0; i < sheet.header().size(); i++) {
            int place = i;
            List<String> examples = sheet.lines().stream()
                    .map(it -> it.cell(place))
                    .filter(it -> !it.isEmpty())
                    .distinct()
                    .limit(EXAMPLES)
                    .toList();
            asked.add(new AskedColumn(
                    letter(i), sheet.header().get(i).strip(), examples, i < columns.size() ? columns.get(i) : null));
        }
        while (!asked.isEmpty() && asked.get(asked.size() - 1).empty()) {
            asked.remove(asked.size() - 1);
        }
        return new Asked(brought.fileName(), asked, known.kind());
    }

    /** @throws ColumnsUnclear if the answer does not say enough either */
    @Transactional
    public ActorImport answered(UUID file, ColumnsTold told) {
        organisations.mustBeKept();
        BroughtFiles.Brought brought = files.get(file);
        try (ImportProgress.Running running = progress.begin(brought.fileName())) {
            Sheet sheet = reading.sheet(brought.fileName(), brought.content());
            ColumnsTold answer = told.columns() != null ? told : new ColumnsTold(said(sheet.header()), told.kind());
            ActorImport read = reading.read(brought, sheet, answer, running);
            shapes.remember(sheet.header(), answer);
            return read;
        }
    }

    /** Every heading says something, none the same as another, and nothing is missing. */
    private boolean clear(List<String> header) {
        List<@Nullable Column> columns = said(header);
        List<Column> known = columns.stream().filter(Objects::nonNull).toList();
        return known.contains(Column.NAME)
                && known.contains(Column.KIND)
                && known.size() == header.stream().filter(it -> !it.isBlank()).count()
                && known.size()
                        == header.stream()
                                .map(words::column)
                                .filter(Objects::nonNull)
                                .count();
    }

    /** What the headings say; of two that say the same, the first. */
    private List<@Nullable Column> said(List<String> header) {
        List<@Nullable Column> said = new ArrayList<>();
        for (String heading : header) {
            Column column = words.column(heading);
            said.add(said.contains(column) ? null : column);
        }
        return said;
    }

    private static String letter(int place) {
        String last = String.valueOf((char) ('A' + place % 26));
        return place < 26 ? last : letter(place / 26 - 1) + last;
    }
}
