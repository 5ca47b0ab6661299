package org.hito.workflow.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.onboarding.past.PastSheet;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.FirmSize;
import org.hito.platform.i18n.MessageBundles;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.MessageSource;

/** Whatever a form or a template offers for a choice is accepted wherever the same fact is imported or pasted. */
class OneVocabularyTest {

    private static final Path I18N = Path.of("src/main/resources/i18n");
    private static final Sheet.Line LINE =
            new SheetReader().paste("a").sheet(_ -> 0, null, 0).lines().getFirst();

    /** @param pasted whether it is in a list or in the form of the initiative's workbook */
    private record Field(String form, FormField field, boolean pasted) {

        Set<String> values() {
            return field.options().stream().map(FormOption::value).collect(Collectors.toSet());
        }
    }

    private static final List<Field> FIELDS = new ArrayList<>();
    private static MessageSource texts;

    @BeforeAll
    static void readFormsInBothLanguages() throws IOException {
        try (Stream<Path> files = Files.list(I18N)) {
            texts = MessageBundles.of(files.filter(Files::isRegularFile)
                    .map(it -> "i18n/" + it.getFileName().toString().replaceFirst("(_en)?\\.properties", ""))
                    .distinct()
                    .toArray(String[]::new));
        }
        try (Stream<Path> files = Files.walk(Path.of("forms"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".form")).toList()) {
                String name = file.getFileName().toString();
                FormSchema spanish = FormSchema.read(file.toString(), Files.readString(file));
                FormSchema english = spanish.localised(
                        key -> Optional.ofNullable(texts.getMessage(key, null, null, Locale.ENGLISH)));
                Stream.of(spanish, english)
                        .forEach(it -> collect(name, it.fields(), name.equals("bring-in-initiative.form")));
            }
        }
    }

    private static void collect(String form, List<FormField> fields, boolean pasted) {
        for (FormField field : fields) {
            if (field.options().size() > 1) {
                FIELDS.add(new Field(form, field, pasted));
            }
            collect(form, field.children(), pasted || field.type() == FieldType.LIST);
        }
    }

    /** The types that an importer reads. */
    static Stream<Class<? extends Enum<?>>> facts() {
        Stream<Class<? extends Enum<?>>> historical = Stream.of(PastSheet.values())
                .flatMap(it -> it.columns().stream())
                .flatMap(it -> Stream.ofNullable(it.choices()));
        return Stream.concat(
                historical,
                Stream.of(
                        ActorKind.class,
                        FirmSize.class,
                        ChainLink.class,
                        NamedCurrency.class,
                        CommitmentKind.class,
                        ContributionStatus.class));
    }

    @ParameterizedTest
    @MethodSource("facts")
    void everyLabelAndSynonymMeansTheSameEverywhere(Class<? extends Enum<?>> type) {
        Set<String> values = Stream.of(type.getEnumConstants()).map(Enum::name).collect(Collectors.toSet());
        List<Field> fields = FIELDS.stream()
                .filter(it -> values.containsAll(it.values()) || it.values().containsAll(values))
                .toList();
        List<FormOption> labels = Stream.concat(
                        words(type, ""), fields.stream().flatMap(it -> it.field().options().stream()))
                .filter(it -> values.contains(it.value()))
                .distinct()
                .toList();
        ChoiceWords importer = ChoiceWords.of(texts, type);
        List<String> wrong = new ArrayList<>();
        labels.stream()
                .filter(it -> !importer.valueOrText(it.label()).equals(it.value()))
                .forEach(it -> wrong.add("an import refuses " + it));
        List<FormOption> accepted = Stream.concat(
                        labels.stream(),
                        words(type, ".also")
                                .filter(it -> importer.find(it.label()).isPresent()))
                .toList();
        Choices paste = new Choices(texts);
        for (Field field : fields.stream().filter(Field::pasted).toList()) {
            accepted.stream()
                    .filter(it -> field.values().contains(it.value()))
                    .filter(it -> !paste.one(field.field(), LINE, it.label(), new PasteReport(texts))
                            .equals(it.value()))
                    .forEach(it -> wrong.add(field.form() + " refuses " + it));
        }

        assertThat(labels).extracting(FormOption::value).containsAll(values);
        assertThat(wrong.stream().distinct()).isEmpty();
    }

    @Test
    void theFormsOfBothLanguagesAreCompared() {
        assertThat(FIELDS.stream()
                        .filter(Field::pasted)
                        .flatMap(it -> it.field().options().stream())
                        .map(FormOption::label))
                .contains("Proveedor de materias primas", "Financial institution");
    }

    /** The ledger finds currencies inside headings and units too, so it has patterns of its own. */
    @Test
    void theLedgerKnowsEveryWordForACurrency() {
        assertThat(words(NamedCurrency.class, ".also").toList())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(NamedCurrency.in(it.label())).hasToString(it.value()));
    }

    @Test
    void synonymsOfChoicesStandInOneFile() throws IOException {
        Properties choices = new Properties();
        try (Reader reader = Files.newBufferedReader(I18N.resolve("choices.properties"))) {
            choices.load(reader);
        }

        assertThat(facts().flatMap(type ->
                                words(type, ".also").map(it -> type.getSimpleName() + "." + it.value() + ".also"))
                        .toList())
                .isNotEmpty()
                .isSubsetOf(choices.stringPropertyNames());
    }

    @Test
    void aPasteLeavesADoubtfulWordAndNamesIt() {
        FormField kind = FIELDS.stream()
                .filter(it -> it.form().equals("identify-actors.form")
                        && it.field().key().equals("kind"))
                .findFirst()
                .orElseThrow()
                .field();
        PasteReport report = new PasteReport(texts);

        assertThat(Stream.of("Alcaldía", "Cooperativa").map(it -> new Choices(texts).one(kind, LINE, it, report)))
                .containsExactly("PUBLIC_LOCAL", "Cooperativa");
        assertThat(String.join(" ", report.messages(2, 0)))
                .contains("Cooperativa")
                .doesNotContain("Alcaldía");
    }

    private static Stream<FormOption> words(Class<? extends Enum<?>> type, String suffix) {
        return Stream.of(type.getEnumConstants())
                .flatMap(value -> Vocabulary.words(texts, type.getSimpleName() + "." + value.name() + suffix).stream()
                        .map(it -> new FormOption(value.name(), it)));
    }
}
