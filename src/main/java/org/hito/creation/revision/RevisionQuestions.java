package org.hito.creation.revision;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.MessageLineTemplates;
import org.hito.council.item.Question;
import org.hito.council.item.TitleTemplates;
import org.hito.initiative.Initiative;
import org.hito.organisation.register.ParticipantRegister;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Writes the matter with which a revision goes to the council. Its texts are stored in the submitter's language. */
@Component
class RevisionQuestions implements TitleTemplates {

    private static final String TITLE = "revision.item.title";
    private static final String DOCUMENT = "revision.item.document";
    private static final String STEP = "revision.item.step.";
    private static final String UNCHANGED = "revision.item.unchanged";

    private final ParticipantRegister register;
    private final MessageSource messages;

    RevisionQuestions(ParticipantRegister register, MessageSource messages) {
        this.register = register;
        this.messages = messages;
    }

    Question of(
            Initiative initiative, StrategyRevision revision, int submission, RevisionContent content, String sha256) {
        Locale language = LocaleContextHolder.getLocale();
        Stream<String> changes = content.steps().isEmpty()
                ? Stream.of(messages.getMessage(UNCHANGED, null, language))
                : content.steps().stream()
                        .map(it -> FrozenText.BULLET + messages.getMessage(STEP + it.form(), null, language));
        ItemDocument document = new ItemDocument(
                documentName(revision.number(), submission, language),
                RevisionSubmission.path(initiative.id(), revision.id(), submission),
                sha256);
        return new Question(
                Objects.requireNonNull(initiative.body()),
                MatterType.STRATEGY_REVISION,
                initiative.id(),
                revision.id(),
                submission,
                prefixes(language).get(0) + initiative.name() + " (" + revision.number() + ")",
                Stream.concat(Stream.of(content.grounds()), changes).collect(Collectors.joining("\n")),
                List.of(document),
                register.firmNames(initiative.id()),
                initiative.directing());
    }

    @Override
    public List<String> prefixes(Locale language) {
        return List.of(messages.getMessage(TITLE, null, language) + " ");
    }

    @Override
    public List<String> nameTemplates(Locale language) {
        return List.of(documentName("{0}", "{1}", language));
    }

    @Override
    public List<String> lines(Locale language) {
        return MessageLineTemplates.of(
                messages,
                language,
                Stream.concat(
                                Stream.of(UNCHANGED),
                                StrategyRevision.FORMS.stream().map(it -> STEP + it))
                        .toArray(String[]::new));
    }

    private String documentName(Object revision, Object submission, Locale language) {
        return messages.getMessage(DOCUMENT, new Object[] {revision, submission}, language);
    }
}
