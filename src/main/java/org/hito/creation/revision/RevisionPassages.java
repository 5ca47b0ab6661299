package org.hito.creation.revision;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.workflow.task.answer.AnswerPassages;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lets the search find the submitted revisions of a strategy. Until its submission, a revision has only drafts. */
@Component
class RevisionPassages implements PassageSource.Declaration {

    private static final String SUBMISSIONS = """
            SELECT s.revision AS record, s.number AS part, r.initiative, s.at, s.xmin AS version
            FROM creation_revision_submission s JOIN creation_revision r ON r.id = s.revision WHERE r.initiative = :owner
            """;

    private final VisibleRevisions visible;
    private final RevisionSubmissions submissions;
    private final AnswerPassages answers;
    private final MessageSource messages;

    RevisionPassages(
            VisibleRevisions visible, RevisionSubmissions submissions, AnswerPassages answers, MessageSource messages) {
        this.visible = visible;
        this.submissions = submissions;
        this.answers = answers;
        this.messages = messages;
    }

    @Override
    public List<PassageSource> passageSources() {
        return List.of(new PassageSource(
                "revision",
                Kind.SUBMITTED,
                SUBMISSIONS,
                it -> it.sees("s.initiative"),
                it -> submissions.at(RevisionSubmission.path(it.requireInitiative(), it.record(), it.part())).stream()
                        .flatMap(this::passages),
                this::read));
    }

    private Optional<Text> read(Ref ref) {
        StrategyRevision revision =
                visible.get(ref.requireInitiative().toString(), ref.record().toString());
        RevisionSubmission submission = visible.submission(revision, String.valueOf(ref.part()));
        String title = messages.getMessage(
                "revision.title", new Object[] {revision.number()}, LocaleContextHolder.getLocale());
        return Optional.of(new Text(
                revision.initiative(),
                title,
                submission.path(),
                passages(submission).toList()));
    }

    private Stream<Passage> passages(RevisionSubmission submission) {
        return submissions.content(submission).stream()
                .flatMap(content -> Stream.concat(
                        Passage.of("", "", content.grounds()),
                        content.steps().stream().flatMap(it -> answers.of(it.deployment(), it.form(), it.data(), ""))));
    }
}
