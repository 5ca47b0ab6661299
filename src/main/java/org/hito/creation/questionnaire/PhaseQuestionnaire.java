package org.hito.creation.questionnaire;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.creation.progress.PhaseStep;
import org.hito.creation.progress.PhaseViews;
import org.hito.creation.progress.StepRow;
import org.hito.creation.progress.TeamSteps;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormDocuments;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.print.Block;
import org.hito.platform.print.PrintDocument;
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
    private final Documents documents;
    private final CommunityProfile community;
    private final DateFormatter dates;
    private final MessageSource messages;
    private final Clock clock;

    PhaseQuestionnaire(
            PhaseViews views,
            TeamSteps steps,
            PhaseAnswers answers,
            Documents documents,
            CommunityProfile community,
            DateFormatter dates,
            MessageSource messages,
            Clock clock) {
        this.views = views;
        this.steps = steps;
        this.answers = answers;
        this.documents = documents;
        this.community = community;
        this.dates = dates;
        this.messages = messages;
        this.clock = clock;
    }

    /** The caller checks that the user is in the initiative's team. */
    public PrintDocument of(Initiative initiative, Phase phase) {
        QuestionnaireTexts texts = new QuestionnaireTexts(messages, LocaleContextHolder.getLocale());
        List<StepRow> rows = views.rows(initiative, phase).stream()
                .filter(it -> it.step().kind() != PhaseStep.Kind.PROCEDURAL)
                .toList();
        List<AnsweredForm> forms = answers.of(
                initiative.id(), phase, rows.stream().map(StepRow::found).toList());
        FormDocuments files = files(initiative.id(), forms);
        Instant now = clock.instant();
        List<Block> blocks = new ArrayList<>(List.of(
                new Block.Paragraph(Block.Style.LABEL, texts.of("phase.questions.not-read")),
                new Block.Paragraph(Block.Style.BODY, texts.of("phase.questions.introduction", dates.day(now))),
                overview(rows, texts)));
        for (int i = 0; i < rows.size(); i++) {
            blocks.addAll(opening(rows.get(i), i + 1, texts));
            blocks.addAll(new FormQuestions(forms.get(i), files, texts).blocks());
        }
        String title = texts.of("phase.questions.title", phase.numeral());
        return new PrintDocument(
                title,
                initiative.name() + " · " + texts.of("Phase." + phase),
                null,
                blocks,
                initiative.name() + " · " + title,
                community.onPaper().hex(),
                texts.language(),
                now);
    }

    private static Block overview(List<StepRow> rows, QuestionnaireTexts texts) {
        return new Block.Table(
                List.of(
                        new Block.Column(texts.of("phase.questions.step"), 55, false),
                        new Block.Column(texts.of("phase.questions.state"), 45, false)),
                IntStream.range(0, rows.size())
                        .mapToObj(i ->
                                new Block.Row(List.of(title(rows.get(i), i + 1), state(rows.get(i), texts)), List.of()))
                        .toList());
    }

    private List<Block> opening(StepRow row, int number, QuestionnaireTexts texts) {
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Heading(1, row.step().form(), title(row, number), state(row, texts), true));
        blocks.add(new Block.Paragraph(Block.Style.BODY, steps.purpose(row.found())));
        if (row.step().personal()) {
            blocks.add(new Block.Paragraph(Block.Style.NOTE, texts.of("phase.questions.personal")));
        }
        return blocks;
    }

    private static String title(StepRow row, int number) {
        return number + ". " + row.title();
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
