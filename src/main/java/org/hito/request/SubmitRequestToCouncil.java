package org.hito.request;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemKind;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.council.round.OpenItem;
import org.hito.initiative.Initiatives;
import org.hito.platform.Sha256;
import org.hito.platform.StateConflict;
import org.hito.workflow.task.DoneStep;
import org.hito.workflow.task.StepAnswers;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Submits a request (a run of a chamber-defined process) to the council for a vote, with an unchangeable copy of its
 * form answers. The requester and the directors do not vote.
 */
@Component
public class SubmitRequestToCouncil implements TitleTemplates {

    private static final String PAPER = "requests.item.paper";
    private static final String EFFECT = "requests.item.effect";
    private static final int MAX_LINES = 10;
    private static final int MAX_LINE_LENGTH = 400;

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
                ItemKind.STRATEGIC,
                request.initiative(),
                null,
                number,
                request.title(),
                summary(question, steps.get(0)) + "\n" + text(EFFECT),
                List.of(new ItemDocument(
                        text(PAPER, request.reference()),
                        RequestDocument.path(request.id(), number),
                        Sha256.hex(content))),
                List.of(),
                request.requester()));
        documents.add(
                request,
                new RequestDocument(
                        request.id(), number, item, content, clock.instant().truncatedTo(ChronoUnit.MICROS)));
        return item;
    }

    /** The question, and the short answers of the start form. Longer ones are in the document. */
    private static String summary(String question, DoneStep startForm) {
        // Each stays one line, so that typed text cannot pass for a line that Hito wrote.
        return Stream.concat(Stream.of(question), startForm.lines().stream())
                .filter(it -> it.length() <= MAX_LINE_LENGTH)
                .limit(MAX_LINES)
                .map(it -> it.replaceAll("\\s+", " "))
                .collect(Collectors.joining("\n"));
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
        return MessageLineTemplates.of(messages, language, EFFECT);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
