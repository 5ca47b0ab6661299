package org.hito.request;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.initiative.document.ReadDocument;
import org.hito.workflow.task.answer.AnswerPassages;
import org.hito.workflow.task.answer.StepAnswers;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lets the search find the answers of requests: the current ones, and those that were put to the council. */
@Component
class RequestPassages implements PassageSource.Declaration {

    private static final String REQUESTS = """
            SELECT r.id AS record, 0 AS part, r.initiative, r.started_at AS at, %s AS version
            FROM request r WHERE r.initiative = :owner
            """.formatted(PassageSource.versionOf(AnswerPassages.rowsOf("r.id")));
    private static final String DOCUMENTS = """
            SELECT r.id AS record, d.number AS part, r.initiative, d.at, d.xmin AS version
            FROM request r JOIN request_paper d ON d.request = r.id WHERE r.initiative = :owner
            """;

    private final Requests requests;
    private final RequestViews views;
    private final RequestDocuments documents;
    private final StepAnswers answers;
    private final ReadDocument files;
    private final MessageSource messages;

    RequestPassages(
            Requests requests,
            RequestViews views,
            RequestDocuments documents,
            StepAnswers answers,
            ReadDocument files,
            MessageSource messages) {
        this.requests = requests;
        this.views = views;
        this.documents = documents;
        this.answers = answers;
        this.files = files;
        this.messages = messages;
    }

    /** Whoever reads a request from outside its initiative has a grant to its files, so both have the same candidates. */
    @Override
    public List<PassageSource> passageSources() {
        return List.of(
                new PassageSource(
                        "request",
                        Kind.ANSWER,
                        REQUESTS,
                        it -> it.worksIn("s.initiative") + " OR " + files.grantedIn(it, "s.initiative"),
                        this::current,
                        this::work),
                new PassageSource(
                        "request-document",
                        Kind.SUBMITTED,
                        DOCUMENTS,
                        it -> files.searchCondition(it, "s.initiative", "true"),
                        this::stored,
                        this::document));
    }

    private Stream<Passage> current(Ref ref) {
        return AnswerPassages.of(answers.own(ref.record().toString()));
    }

    private Optional<Text> work(Ref ref) {
        return Optional.of(requests.visible(ref.record()))
                .filter(requests::follows)
                .map(it -> new Text(it.id(), it.title(), it.path(), current(ref).toList()));
    }

    private Stream<Passage> stored(Ref ref) {
        return documents.of(ref.record()).stream()
                .filter(it -> it.number() == ref.part())
                .flatMap(it -> AnswerPassages.of(documents.steps(it)));
    }

    private Optional<Text> document(Ref ref) {
        Request request = requests.visible(ref.record());
        return Optional.of(new Text(
                request.id(),
                messages.getMessage(
                        "search.place.submission",
                        new Object[] {request.title(), ref.part()},
                        LocaleContextHolder.getLocale()),
                RequestDocument.path(request.id(), ref.part()),
                AnswerPassages.of(views.paper(request, String.valueOf(ref.part())))
                        .toList()));
    }
}
