package org.hito.council.minutes;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartDrafts;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms.Handed;
import org.hito.workflow.task.Topic;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The form in which chair and secretary word a point of their minutes; asked for by the id of the point in the draft. */
@Component
public class WordPointStart implements StartForm {

    private static final String FORM = "word-point";

    private final StartForms forms;
    private final StartDrafts drafts;
    private final DraftDesk desk;
    private final DraftTable table;
    private final MinutesAccess access;
    private final WordPoint word;
    private final AgreeTasks agree;
    private final PeopleOfPoint people;
    private final People accounts;
    private final JsonMapper json;

    WordPointStart(
            StartForms forms,
            StartDrafts drafts,
            DraftDesk desk,
            DraftTable table,
            MinutesAccess access,
            WordPoint word,
            AgreeTasks agree,
            PeopleOfPoint people,
            People accounts,
            JsonMapper json) {
        this.forms = forms;
        this.drafts = drafts;
        this.desk = desk;
        this.table = table;
        this.access = access;
        this.word = word;
        this.agree = agree;
        this.people = people;
        this.accounts = accounts;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        DraftPoint point = point(about);
        if (access.standing(access.visible(point.minutes())).signs().isEmpty()) {
            throw new NotAllowed("problem.minutes-not-worded-by");
        }
        ObjectNode data = json.createObjectNode().put("title", desk.called(point, LocaleContextHolder.getLocale()));
        if (point.wording() != null) {
            data.put("discussed", point.wording().discussed());
        }
        List<PersonView> all = people.of(access.visible(point.minutes()));
        Map<UUID, String> usernames = all.stream().collect(Collectors.toMap(PersonView::id, PersonView::username));
        ArrayNode tasks = data.putArray("tasks");
        agree.of(point.minutes()).stream()
                .filter(it -> it.point() == point.number())
                .map(AgreedTask::what)
                .forEach(it -> tasks.add(row(it, usernames)));
        return new FormPrefill(
                data,
                Map.of(
                        "people",
                        all.stream()
                                .map(it -> new FormOption(it.username(), it.displayName()))
                                .toList()));
    }

    private ObjectNode row(Agreed it, Map<UUID, String> usernames) {
        ObjectNode row = json.createObjectNode()
                .put("text", it.text())
                .put("until", it.until().toString());
        return it.person() == null ? row.put("name", it.name()) : row.put("person", usernames.get(it.person()));
    }

    @Override
    public Permission permission(@Nullable UUID about) {
        Minutes minutes = access.visible(point(about).minutes());
        return word.permission(minutes, access.standing(minutes));
    }

    private DraftPoint point(@Nullable UUID about) {
        if (about == null) {
            throw new NotFound("problem.point-not-found");
        }
        return desk.seen(about);
    }

    /** Somebody does it, with an account or without one. */
    private static List<FieldError> wrong(Answers answers) {
        List<Answers> rows = answers.rows("tasks");
        return IntStream.range(0, rows.size())
                .filter(i ->
                        rows.get(i).text("name").filter(it -> !it.isBlank()).isPresent()
                                == rows.get(i).text("person").isPresent())
                .mapToObj(i -> new FieldError("tasks[" + i + "].person", "option", Map.of("kind", "either")))
                .toList();
    }

    private Agreed agreed(WordPointForm.Row row) {
        return new Agreed(
                row.text().strip(),
                row.person() == null
                        ? null
                        : accounts.findByUsername(row.person())
                                .map(PersonView::id)
                                .orElseThrow(),
                row.named() ? String.valueOf(row.name()).strip() : null,
                row.until());
    }

    /** The form about the last wording; its topic says which one that is. */
    public Handed handed(DraftPoint point) {
        return forms.handed(FORM, point.id()).on(new Topic(point.id(), point.worded()));
    }

    /** The form that the acting person had begun, also where others have worded the point since; or the form about the last wording. */
    public Handed begun(DraftPoint point) {
        Handed last = handed(point);
        return overEach(point, last)
                .filter(it -> drafts.find(it).isPresent())
                .findFirst()
                .orElse(last);
    }

    /** The same form about each wording, the last one first, and about the point before anybody had worded it. */
    private Stream<Handed> overEach(DraftPoint point, Handed last) {
        return Stream.concat(
                table.wordings(point.id()).stream().map(it -> last.on(new Topic(point.id(), it))),
                Stream.of(last.on(new Topic(point.id(), null))));
    }

    /** @param over the wording that was read before */
    @Transactional
    public void submitted(DraftPoint point, @Nullable UUID over, ObjectNode sent) {
        Handed handed = handed(point);
        WordPointForm form = forms.accept(handed, sent, null, WordPointForm.class, WordPointStart::wrong)
                .form();
        List<WordPointForm.Row> rows = Objects.requireNonNullElse(form.tasks(), List.of());
        word.execute(
                point.id(),
                over,
                desk.typed(point, form.title().strip()),
                Objects.requireNonNullElse(form.discussed(), "").strip(),
                rows.stream().map(this::agreed).toList());
        overEach(point, handed).forEach(drafts::drop);
    }
}
