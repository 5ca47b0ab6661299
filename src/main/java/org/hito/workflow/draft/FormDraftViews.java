package org.hito.workflow.draft;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormDocuments;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.FormValue;
import org.hito.form.FormValues;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.draft.FormDraftView.ChangeView;
import org.hito.workflow.draft.FormDraftView.ConflictView;
import org.hito.workflow.draft.FormDraftView.Side;
import org.hito.workflow.draft.FormDraftView.SourceNotice;
import org.hito.workflow.draft.FormDraftView.SourceQuestion;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;

/** Describes a draft's changes and conflicts in the user's language, with the names of their authors. */
@Component
public class FormDraftViews {

    /**
     * The response to an automatic save.
     *
     * @param base the page's next {@link PageState#base}
     * @param state {@code saved}, {@code changed} or {@code conflict}
     * @param message says when it was saved, or who else wrote what
     */
    record Autosaved(String base, String state, String message) {}

    private static final int MOST_LABELS = 3;

    private final People people;
    private final CurrentUser currentUser;
    private final MessageSource messages;
    private final DateFormatter dates;
    private final Clock clock;

    FormDraftViews(People people, CurrentUser currentUser, MessageSource messages, DateFormatter dates, Clock clock) {
        this.people = people;
        this.currentUser = currentUser;
        this.messages = messages;
        this.dates = dates;
        this.clock = clock;
    }

    /** A page that shows the draft. */
    public FormDraftView opened(Draft draft, @Nullable Instant savedAt, FormDocuments documents) {
        return view(PageState.opening(draft), savedAt, false, false, List.of(), draft, documents);
    }

    /** A page that shows its own input again, and therefore keeps its state. */
    public FormDraftView edited(
            MultiValueMap<String, String> typed,
            Draft stored,
            @Nullable Instant savedAt,
            boolean unsaved,
            FormDocuments documents) {
        return view(PageState.of(typed).orElse(null), savedAt, unsaved, false, List.of(), stored, documents);
    }

    /** A page that shows the merged draft, and what others have changed in it. */
    public FormDraftView reviewed(
            Merged merged, @Nullable Instant savedAt, boolean interrupted, FormDocuments documents) {
        Draft draft = merged.draft();
        Map<UUID, PersonView> authors = people(merged.unseen().stream().map(Change::author));
        List<ChangeView> changes = merged.unseen().stream()
                .map(it -> new ChangeView(
                        text(
                                "draft.change." + it.kind(),
                                label(draft.schema(), it.field(), it.row()),
                                name(it, authors)),
                        value(draft.schema(), it.field().path(), it.value(), documents)))
                .toList();
        return view(PageState.opening(draft), savedAt, false, interrupted, changes, draft, documents);
    }

    private FormDraftView view(
            @Nullable PageState page,
            @Nullable Instant savedAt,
            boolean unsaved,
            boolean interrupted,
            List<ChangeView> changes,
            Draft draft,
            FormDocuments documents) {
        return new FormDraftView(
                page,
                savedAt,
                unsaved,
                interrupted,
                changes,
                conflicts(draft, documents),
                draft.sourceQuestions().stream()
                        .map(it -> question(draft, it, documents))
                        .toList(),
                draft.sourceChanges().stream()
                        .filter(it -> it.kind() == SourceChange.Kind.LEFT || it.kind() == SourceChange.Kind.OFFERED)
                        .map(it -> notice(draft, it, documents))
                        .toList());
    }

    /** What would change if these answers followed their sources. */
    public SourceOffers offers(Draft shown, FormSources sources, FormDocuments documents) {
        Draft followed = shown.following(sources);
        return new SourceOffers(
                followed.sourceChanges().stream()
                        .filter(it -> !it.isQuestion())
                        .map(it -> new SourceOffers.Offer(
                                it.kind(),
                                text(
                                        "draft.offer." + it.kind(),
                                        it.name(),
                                        sources.title().apply(it.source()),
                                        it.field().label(),
                                        it.label()),
                                it.kind() == SourceChange.Kind.FOLLOWED
                                        ? value(shown.schema(), it.field().path(), it.theirs(), documents)
                                        : null))
                        .toList(),
                followed.sourceQuestions().stream()
                        .map(it -> question(followed, it, documents))
                        .toList());
    }

    private SourceQuestion question(Draft draft, SourceChange change, FormDocuments documents) {
        String field = change.field().path();
        String source = draft.sources().title().apply(change.source());
        boolean cell = change.kind() == SourceChange.Kind.CONTESTED;
        return new SourceQuestion(
                change.kind(),
                change.row(),
                field,
                PageState.CHOICE + change.id(),
                sentence(draft, change),
                new Side(
                        text(cell ? "draft.conflict.current.unknown" : "draft.source.keep"),
                        value(draft.schema(), field, change.own(), documents)),
                cell
                        ? new Side(
                                text("draft.source.take", source),
                                value(draft.schema(), field, change.theirs(), documents))
                        : new Side(text("draft.source.remove"), null));
    }

    private SourceNotice notice(Draft draft, SourceChange change, FormDocuments documents) {
        return new SourceNotice(
                change.kind(),
                change.row(),
                sentence(draft, change),
                change.kind() == SourceChange.Kind.LEFT
                        ? value(draft.schema(), change.field().path(), change.own(), documents)
                        : null);
    }

    /** A source can have its own sentence, as pledges do. */
    private String sentence(Draft draft, SourceChange change) {
        String key = "draft.source." + change.kind();
        Object[] args = {
            change.name(),
            draft.sources().title().apply(change.source()),
            change.field().label()
        };
        return messages.getMessage(
                new DefaultMessageSourceResolvable(new String[] {key + "." + change.source(), key}, args),
                LocaleContextHolder.getLocale());
    }

    /** The response to an automatic save. A request without a page state gets no content. */
    public ResponseEntity<Object> autosaved(DraftInput input, Merged merged) {
        if (input.page() == null) {
            return ResponseEntity.noContent().build();
        }
        String base = merged.nextBase().toString();
        Draft draft = merged.draft();
        if (draft.hasConflicts()) {
            Map<String, Cell> cells = Cell.values(draft.schema(), draft.answers());
            Stream<String> labels =
                    draft.conflicts().stream().map(it -> label(draft.schema(), it, cells.get(it.path())));
            return ResponseEntity.ok(new Autosaved(base, "conflict", text("draft.status.conflict", list(labels))));
        }
        if (!draft.sourceQuestions().isEmpty()) {
            Stream<String> labels = draft.sourceQuestions().stream().map(SourceChange::label);
            return ResponseEntity.ok(new Autosaved(base, "conflict", text("draft.status.source", list(labels))));
        }
        if (merged.unseen().isEmpty()) {
            return saved(base);
        }
        Map<UUID, PersonView> authors = people(merged.unseen().stream().map(Change::author));
        String message = text(
                "draft.status.changed",
                list(merged.unseen().stream().map(it -> name(it, authors))),
                list(merged.unseen().stream().map(it -> label(draft.schema(), it.field(), it.row()))));
        return ResponseEntity.ok(new Autosaved(base, "changed", message));
    }

    /** The answer to an automatic save that met no other change. */
    public ResponseEntity<Object> saved(String base) {
        return ResponseEntity.ok(new Autosaved(base, "saved", text("inbox.draft.at", dates.time(clock.instant()))));
    }

    private List<ConflictView> conflicts(Draft draft, FormDocuments documents) {
        if (!draft.hasConflicts()) {
            return List.of();
        }
        FormSchema schema = draft.schema();
        Map<String, Cell> cells = Cell.values(schema, draft.answers());
        Map<UUID, PersonView> authors =
                people(draft.conflicts().stream().flatMap(it -> Stream.of(it.author(), draft.author(it.path()))));
        return draft.conflicts().stream()
                .map(it -> {
                    Cell cell = cells.get(it.path());
                    boolean applies = cell != null && !cell.stored().isMissingNode();
                    JsonNode current = cell == null ? draft.initial().nullNode() : cell.value();
                    return new ConflictView(
                            PageState.CHOICE + it.id(),
                            label(schema, it, cell),
                            side(
                                    "current",
                                    draft.author(it.path()),
                                    authors,
                                    value(schema, it.field(), current, documents)),
                            side("other", it.author(), authors, value(schema, it.field(), it.value(), documents)),
                            applies,
                            cell != null && cell.hasText());
                })
                .toList();
    }

    private Side side(String side, Author author, Map<UUID, PersonView> authors, FormValue value) {
        PersonView person = author.person() == null ? null : authors.get(author.person());
        String key = "draft.conflict." + side;
        if (author.file() instanceof String file) {
            return new Side(text(key, text("draft.author.file", file)), value);
        }
        return new Side(person == null ? text(key + ".unknown") : text(key, person.displayName()), value);
    }

    private Map<UUID, PersonView> people(Stream<Author> authors) {
        List<UUID> ids =
                authors.map(Author::person).filter(Objects::nonNull).distinct().toList();
        return ids.isEmpty() ? Map.of() : people.all(ids);
    }

    /** A change to a carried field that nobody made comes from its source. */
    private String name(Change change, Map<UUID, PersonView> authors) {
        Author author = change.author();
        if (author.file() instanceof String file) {
            return text("draft.author.file", file);
        }
        if (author.person() == null && change.field().properties().containsKey(FormField.FROM)) {
            return text("draft.author.source");
        }
        PersonView person = author.person() == null ? null : authors.get(author.person());
        if (person == null) {
            return text("draft.author.unknown");
        }
        return person.id().equals(currentUser.person()) ? text("draft.author.self") : person.displayName();
    }

    /** A migration may have removed the field of a conflict. */
    private String label(FormSchema schema, Conflict conflict, @Nullable Cell cell) {
        return schema.field(conflict.field())
                .map(it -> label(schema, it, cell == null ? 0 : cell.row()))
                .orElse(conflict.field());
    }

    private String label(FormSchema schema, FormField field, int row) {
        if (row == 0) {
            return field.label();
        }
        String list = schema.field(field.path().substring(0, field.path().lastIndexOf('.')))
                .map(FormField::label)
                .orElse("");
        return text("draft.cell", field.label(), list, row);
    }

    private FormValue value(FormSchema schema, String field, JsonNode value, FormDocuments documents) {
        return FormValues.one(schema, field, value, documents, messages, LocaleContextHolder.getLocale())
                .orElseGet(() -> FormValue.of(field, field, value.asString("")));
    }

    private static String list(Stream<String> items) {
        List<String> all = items.distinct().toList();
        return all.stream().limit(MOST_LABELS).collect(Collectors.joining("; "))
                + (all.size() > MOST_LABELS ? "…" : "");
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
