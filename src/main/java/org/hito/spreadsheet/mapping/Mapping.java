package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.table.Block;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** The mapping of an upload's sheets and columns to fields, with its open questions. It uses no database. */
public final class Mapping {

    /**
     * One of the sheets of an importer with several targets.
     *
     * @param key of the answer that assigns its target
     * @param target its key; empty for an unused sheet
     */
    public record SheetChoice(String key, String name, String target) {}

    private final ImportSchema schema;
    private final List<Workbook> workbooks;
    private final Answers answers;
    private final List<MappedSheet> sheets = new ArrayList<>();
    private final List<SheetChoice> choices = new ArrayList<>();

    private @Nullable Question blockQuestion;

    private Mapping(ImportSchema schema, List<Workbook> workbooks, Answers answers) {
        this.schema = schema;
        this.workbooks = workbooks;
        this.answers = answers;
    }

    public static Mapping of(ImportSchema schema, List<Workbook> workbooks, Answers answers) {
        Mapping mapping = new Mapping(schema, workbooks, answers);
        if (mapping.singleSheet()) {
            Sheet sheet = mapping.chooseSheet(workbooks.get(0));
            mapping.sheets.add(
                    new MappedSheet(sheet, schema.targets().get(0), schema, answers, "", mapping.blockQuestion));
        } else {
            workbooks.forEach(it -> schema.sheets(it).forEach(mapping::assignTarget));
        }
        return mapping;
    }

    private Sheet chooseSheet(Workbook workbook) {
        Sheet whole = schema.sheet(workbook, answers.get(Answers.SHEET), answers.headingRow());
        List<Block> blocks = schema.readsOneBlock() ? workbook.blocks(whole, schema::knownHeadings) : List.of();
        if (blocks.isEmpty()) {
            return whole;
        }
        BlockChoice choice = new BlockChoice(blocks, whole, answers);
        blockQuestion = choice.question();
        return choice.chosen()
                .map(it -> schema.sheet(workbook.only(it), whole.name(), it.headingRow()))
                .orElse(whole);
    }

    /** Which of several stacked tables to read. It comes first, because columns and other questions depend on it. */
    public @Nullable Question blockQuestion() {
        return blockQuestion;
    }

    public boolean awaitsBlock() {
        return blockQuestion != null && blockQuestion.open();
    }

    private void assignTarget(Sheet sheet) {
        int number = choices.size() + 1;
        String key = Answers.SHEET + "." + number;
        String chosen = answers.values()
                .getOrDefault(
                        key, schema.proposeTarget(sheet).map(ImportTarget::key).orElse(""));
        choices.add(new SheetChoice(key, sheet.name(), chosen));
        if (!chosen.isEmpty()) {
            ImportTarget target = schema.targets().stream()
                    .filter(it -> it.key().equals(chosen))
                    .findFirst()
                    .orElseThrow(() -> Answers.invalid(
                            key, chosen, schema.targets().stream().map(ImportTarget::key)));
            sheets.add(new MappedSheet(sheet, target, schema, answers, number + ".", null));
        }
    }

    /** The same files with further answers. */
    public Mapping with(Answers more) {
        return of(schema, workbooks, answers.with(more));
    }

    public ImportSchema schema() {
        return schema;
    }

    public Answers answers() {
        return answers;
    }

    public Answers previewAnswers() {
        return answers.only(schema::isPreviewAnswer);
    }

    public boolean singleSheet() {
        return schema.targets().size() == 1;
    }

    /** The sheets that are used. */
    public List<MappedSheet> sheets() {
        return List.copyOf(sheets);
    }

    /** The sheet of an importer with one target. */
    public MappedSheet sheet() {
        return sheets.get(0);
    }

    public List<String> sheetNames() {
        return workbooks.stream().flatMap(it -> it.names().stream()).toList();
    }

    public List<SheetChoice> sheetChoices() {
        return List.copyOf(choices);
    }

    public List<Question> openQuestions() {
        return sheets.stream().flatMap(MappedSheet::openQuestions).toList();
    }

    /** What must be corrected in the choice of sheets and columns. */
    public List<Message> problems() {
        if (sheets.isEmpty()) {
            return List.of(Message.of("import.problem.no-sheet"));
        }
        if (sheets.stream().allMatch(it -> it.sheet().lines().isEmpty())) {
            return List.of(Message.of("problem.sheet-no-lines"));
        }
        return sheets.stream()
                .flatMap(sheet -> Stream.concat(sheet.problems().stream(), schema.problems(sheet).stream())
                        .map(it -> singleSheet()
                                ? it
                                : Message.of("import.in-sheet", sheet.sheet().name(), it)))
                .toList();
    }

    /** Whether the file can be read without a further answer. */
    public boolean settled() {
        return problems().isEmpty() && openQuestions().isEmpty();
    }

    /** Throws a {@link BadInput} that lists the {@link #problems}, if there are any. */
    public void requireValid(MessageSource texts) {
        List<String> problems = problems().stream().map(it -> it.in(texts)).toList();
        if (!problems.isEmpty()) {
            throw new BadInput("problem.import-columns", String.join(" ", problems));
        }
    }

    /** The warnings about sheets and rows that were left out or repaired. */
    public List<ImportWarning> leftOutWarnings(MessageSource texts) {
        return leftOut().stream().map(it -> it.in(texts)).toList();
    }

    public List<Remark> leftOut() {
        List<Remark> remarks = new ArrayList<>();
        for (MappedSheet mapped : sheets) {
            Remark.ofLeftOut(mapped.sheet().left())
                    .forEach(it -> remarks.add(it.inSheet(mapped.sheet().name())));
        }
        if (!singleSheet()) {
            remarks.addAll(Remark.ofLeftOut(Stream.concat(
                            choices.stream()
                                    .filter(it -> it.target().isEmpty())
                                    .map(it -> new IgnoredPart(IgnoredPart.Kind.SHEET, 0, it.name())),
                            workbooks.stream().flatMap(it -> it.hiddenSheets().stream()))
                    .toList()));
        }
        return remarks;
    }

    /** Every open question, and everything that is not used. */
    public List<Remark> remarks() {
        List<Remark> remarks = new ArrayList<>();
        for (MappedSheet mapped : sheets) {
            Stream.concat(mapped.openQuestions().map(Question::unanswered), unusedColumns(mapped))
                    .forEach(it -> remarks.add(it.inSheet(mapped.sheet().name())));
        }
        remarks.addAll(leftOut());
        unknownAnswers()
                .forEach(it ->
                        remarks.add(Remark.of("UNKNOWN_ANSWER", Message.of("import.warning.UNKNOWN_ANSWER", it))));
        return remarks;
    }

    /** The keys of answers about a column or a sheet that does not exist. */
    private Set<String> unknownAnswers() {
        Set<String> keys = new TreeSet<>(answers.only(it -> it.contains(".") && !schema.isPreviewAnswer(it))
                .values()
                .keySet());
        choices.forEach(it -> keys.remove(it.key()));
        for (MappedSheet mapped : sheets) {
            mapped.answerKeys().forEach(keys::remove);
            mapped.questions().forEach(it -> keys.remove(it.key()));
        }
        return keys;
    }

    public List<ImportWarning> warnings(MessageSource texts) {
        return remarks().stream().map(it -> it.in(texts)).toList();
    }

    private static Stream<Remark> unusedColumns(MappedSheet mapped) {
        List<String> header = mapped.sheet().header();
        List<Integer> empty = IntStream.range(0, header.size())
                .filter(it -> mapped.field(it) == null && !header.get(it).isEmpty() && !mapped.hasData(it))
                .boxed()
                .toList();
        return Stream.of(
                        aboutColumns("UNUSED_COLUMN", mapped, mapped.unusedColumns()),
                        aboutColumns("EMPTY_COLUMN", mapped, empty))
                .filter(it -> !it.columns().isEmpty());
    }

    private static Remark aboutColumns(String code, MappedSheet mapped, List<Integer> columns) {
        return Remark.of(code, Message.of("import.warning." + code, mapped.names(columns)))
                .inColumns(columns);
    }
}
