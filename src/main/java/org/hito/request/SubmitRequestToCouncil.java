package org.hito.request;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.council.body.Bodies;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.council.round.matter.OpenItem;
import org.hito.initiative.Initiatives;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.StepAnswers;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Submits a request (a run of a chamber-defined process) to the council for a vote, with an unchangeable copy of its
 * form answers. The directors, and those who started or corrected it, do not vote.
 */
@Component
public class SubmitRequestToCouncil implements TitleTemplates {

    private static final String PAPER = "requests.item.paper";
    private static final String EFFECT = "requests.item.consequence";

    /** Stored questions of earlier releases end with it. */
    private static final String EARLIER_EFFECT = "requests.item.effect";

    private static final String CHANGED = "requests.item.changed";
    private static final String OUTDATED = "requests.item.outdated";

    private final StepAnswers answers;
    private final RequestDocuments documents;
    private final OpenItem openItem;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final MessageSource messages;
    private final Clock clock;

    SubmitRequestToCouncil(
            StepAnswers answers,
            RequestDocuments documents,
            OpenItem openItem,
            Initiatives initiatives,
            Bodies bodies,
            MessageSource messages,
            Clock clock) {
        this.answers = answers;
        this.documents = documents;
        this.openItem = openItem;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.messages = messages;
        this.clock = clock;
    }

    /** Returns the id of the council's item. */
    public UUID execute(Request request, String question) {
        UUID council = Optional.ofNullable(initiatives.get(request.initiative()).body())
                .or(bodies::communityCouncil)
                .filter(bodies::canDecide)
                .orElseThrow(() -> new StateConflict("problem.request-no-council"));
        List<DoneStep> steps = answers.about(request.id().toString());
        String content = documents.write(steps);
        int number = documents.of(request.id()).size() + 1;
        UUID item = openItem.execute(new Question(
                council,
                MatterType.REQUEST,
                request.initiative(),
                request.id(),
                number,
                request.title(),
                summary(question, answers.currentStart(request.id().toString()), steps),
                List.of(new ItemDocument(
                        text(PAPER, request.reference()),
                        RequestDocument.path(request.id(), number),
                        DigestUtils.sha256Hex(content))),
                List.of(),
                request.requester()));
        documents.add(
                request,
                new RequestDocument(
                        request.id(), number, item, content, clock.instant().truncatedTo(ChronoUnit.MICROS)));
        return item;
    }

    /** The question, the current answers and figures, who changed any of them, and the reviews that are outdated. */
    private String summary(String question, DoneStep startForm, List<DoneStep> steps) {
        List<String> lines = new ArrayList<>(List.of(question, startForm.title() + " (" + startForm.author() + ")"));
        RequestSummaryLines.of(startForm, steps).forEach(it -> lines.add(FrozenText.BULLET + it));
        steps.stream()
                .filter(it -> !it.outdated())
                .flatMap(it -> it.changedSince().stream())
                .forEach(it -> lines.add(text(CHANGED, it.line())));
        steps.stream().filter(DoneStep::outdated).forEach(it -> lines.add(text(OUTDATED, it.title())));
        lines.add(text(EFFECT));
        return lines.stream().map(RequestSummaryLines::oneLine).collect(Collectors.joining("\n"));
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of();
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return MessageLineTemplates.of(messages, language, PAPER);
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(messages, language, CHANGED, OUTDATED, EFFECT, EARLIER_EFFECT);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
