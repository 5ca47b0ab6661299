package org.hito.creation.questionnaire;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.creation.progress.PhaseStep;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.StepRow;
import org.hito.creation.progress.TeamStep;
import org.hito.creation.progress.TeamSteps;
import org.hito.creation.revision.StrategyRevision;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormDocuments;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.print.Block;
import org.hito.platform.print.PrintDocument;
import org.hito.platform.print.word.WordContent;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Describes a document with every step of a phase, its questions, and the answers and drafts so far. */
@Component
public class PhaseQuestionnaire {

    private final PhaseViews views;
    private final TeamSteps steps;
    private final PhaseAnswers answers;
    private final QuestionnaireExports exports;
    private final Documents documents;
    private final CommunityProfile community;
    private final DateFormatter dates;
    private final MessageSource messages;
    private final Clock clock;

    PhaseQuestionnaire(
            PhaseViews views,
            TeamSteps steps,
            PhaseAnswers answers,
            QuestionnaireExports exports,
            Documents documents,
            CommunityProfile community,
            DateFormatter dates,
            MessageSource messages,
            Clock clock) {
        this.views = views;
        this.steps = steps;
        this.answers = answers;
        this.exports = exports;
        this.documents = documents;
        this.community = community;
        this.dates = dates;
        this.messages = messages;
        this.clock = clock;
    }

    /** Stores what the document says, as the base for the file that comes back. The caller checks that the user is in the team. */
    public PrintDocument of(Initiative initiative, Phase phase) {
        QuestionnaireTexts texts = new QuestionnaireTexts(messages, LocaleContextHolder.getLocale());
        Map<String, TeamStep> revised = phase == Phase.STRATEGY ? steps.inRevision(initiative) : Map.of();
        List<StepRow> rows = views.rows(initiative, phase).stream()
                .filter(it -> it.step().kind() != PhaseStep.Kind.PROCEDURAL)
                .toList();
        List<TeamStep> found =
                revised.isEmpty() ? rows.stream().map(StepRow::found).toList() : List.copyOf(revised.values());
        List<AnsweredForm> forms = answers.of(initiative.id(), phase, found);
        FormDocuments files = files(initiative.id(), forms);
        Instant now = clock.instant();
        List<Block> blocks = new ArrayList<>(List.of(
                new Block.Bullets(
                        texts.of("phase.questions.instructions").lines().toList()),
                new Block.Paragraph(Block.Style.NOTE, texts.of("phase.questions.introduction", dates.day(now)))));
        String pending = IntStream.range(0, found.size())
                .filter(it -> !forms.get(it).finished() && !found.get(it).step().personal())
                .mapToObj(it -> String.valueOf(it + 1))
                .collect(Collectors.joining(", "));
        if (!pending.isEmpty() && forms.stream().anyMatch(AnsweredForm::finished)) {
            blocks.add(1, new Block.Paragraph(Block.Style.LABEL, texts.of("phase.questions.pending", pending)));
        }
        List<QuestionnaireExport.Step> exported = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            TeamStep step = found.get(i);
            String heading = (i + 1) + ". " + step.title();
            String state = step.revision() instanceof StrategyRevision revision
                    ? texts.of("revision.title", revision.number())
                    : state(rows.get(i), texts);
            blocks.add(new Block.Heading(1, step.step().form(), heading, state, false));
            blocks.add(new Block.Paragraph(Block.Style.BODY, steps.purpose(step)));
            if (step.step().personal()) {
                blocks.add(new Block.Paragraph(Block.Style.NOTE, texts.of("phase.questions.personal")));
            } else {
                FormQuestions questions = new FormQuestions(i + 1, forms.get(i), files, texts);
                blocks.addAll(questions.blocks());
                exported.add(questions.exported(step.step().form(), heading));
            }
        }
        String title = texts.of("phase.questions.title", phase.numeral());
        String subtitle = initiative.name() + " · " + texts.of("Phase." + phase) + " · ";
        String footer = initiative.name() + " · " + title + " · ";
        SortedSet<String> lines = Stream.concat(
                        Stream.of(title, subtitle, footer), blocks.stream().flatMap(PhaseQuestionnaire::fixedTexts))
                .flatMap(it -> WordContent.comparable(it).lines())
                .collect(Collectors.toCollection(TreeSet::new));
        String code = exports.add(initiative.id(), new QuestionnaireExport(phase, texts.language(), exported, lines));
        return new PrintDocument(
                title,
                subtitle + code,
                null,
                blocks,
                footer + code,
                community.onPaper().hex(),
                texts.language(),
                now);
    }

    private static Stream<String> fixedTexts(Block block) {
        return switch (block) {
            case Block.Heading heading -> Stream.of(heading.text().replace('\n', ' '), heading.note());
            case Block.Paragraph paragraph -> Stream.of(paragraph.text());
            case Block.Bullets bullets -> bullets.items().stream();
            case Block.Questions questions ->
                questions.items().stream()
                        .flatMap(it -> Stream.of(
                                it.code(), it.label(), it.hint(), it.code().isEmpty() ? it.answer() : ""));
            default -> Stream.empty();
        };
    }

    private static String state(StepRow row, QuestionnaireTexts texts) {
        return texts.of(row.stateLabel()) + (row.note().isEmpty() ? "" : " · " + row.note());
    }

    private FormDocuments files(UUID initiative, List<AnsweredForm> forms) {
        List<String> ids = forms.stream()
                .flatMap(it -> FormEntry.strings(it.answers()).stream())
                .toList();
        Map<String, FormDocument> files = documents.views(initiative, ids).stream()
                .map(it -> new FormDocument(it.id().toString(), it.name(), "", ""))
                .collect(Collectors.toMap(FormDocument::id, it -> it));
        return id -> Optional.ofNullable(files.get(id));
    }
}
