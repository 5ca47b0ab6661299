package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.Commands;
import org.hito.command.Edit;
import org.hito.council.round.CouncilFixture;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.People;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.util.MultiValueMap;

/** Tests edit conflicts: two people open the same edit form, and the second one saves after the first. */
@HitoTest
class StaleFormsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    CreationFixture creation;

    @Autowired
    Commands commands;

    @Autowired
    People people;

    @Autowired
    CouncilFixture councils;

    @Test
    void aStaleFormShowsTheOtherChangeAndSavesBothOnTheSecondTry() throws Exception {
        UUID ana = community.person("ana", "DIRECTOR");
        UUID luis = community.person("luis", "DIRECTOR");
        String path = actorForm(ana);
        String name = UUID.randomUUID().toString();
        PlainForm mine = open(ana, path).fill("name", "");
        mine = form(submit(422, ana, mine), path).fill("name", name);
        submit(302, luis, open(luis, path).fill("municipality", "Pereira"));

        // ModelChangeBuilder the form and resuming its draft both keep the version that it was opened with.
        mine = form(press(200, ana, mine, "refresh"), path);
        press(302, ana, mine, "draft");
        String conflict = submit(409, ana, open(ana, path));

        assertThat(conflict).contains("Última edición: luis", ">Pereira<").doesNotContain("Usted también cambió");
        assertThat(values(open(luis, path))).doesNotContainValue(name);
        submit(302, ana, form(conflict, path));
        assertThat(values(open(luis, path))).containsEntry("name", name).containsEntry("municipality", "Pereira");
    }

    @Test
    void aFieldThatBothChangedKeepsTheUsersValueAndAPostWithoutVersionOverwrites() throws Exception {
        UUID ana = community.person("ana", "DIRECTOR");
        String path = actorForm(ana);
        PlainForm mine = open(ana, path).fill("municipality", "Armenia");
        submit(302, ana, open(ana, path).fill("municipality", "Pereira"));

        String conflict = submit(409, ana, mine);

        assertThat(conflict).contains("Usted también cambió", ">Pereira<");
        assertThat(values(form(conflict, path))).containsEntry("municipality", "Armenia");
        submit(302, ana, mine.fill("_version", ""));
        assertThat(values(open(ana, "/actors/new"))).doesNotContainKey("_version");
    }

    @Test
    void aHandWrittenFormMergesTextAndCheckboxes() throws Exception {
        UUID ana = community.person("ana", "ADMINISTRATOR");
        UUID luis = community.person("luis", "ADMINISTRATOR");
        String path = "/people/" + community.person("marta", "DIRECTOR");
        PlainForm mine = open(ana, path).fill("displayName", "Marta Ruiz");
        submit(302, luis, open(luis, path).choose("roles", "SECRETARY").choose("enabled", "false"));

        String conflict = submit(409, ana, mine);

        assertThat(conflict).contains("Última edición: luis", ">Marta Ruiz<");
        assertThat(values(open(ana, path))).containsEntry("displayName", "marta");
        submit(302, ana, form(conflict, path));
        assertThat(values(open(ana, path)))
                .containsEntry("displayName", "Marta Ruiz")
                .containsEntry("roles", "SECRETARY")
                .doesNotContainKey("enabled");
    }

    @Test
    void aDossierCorrectionKeepsAnEarlierOne() throws Exception {
        CreationFixture.Stage stage = creation.registered();
        UUID user = stage.director();
        String path = "/initiatives/" + stage.initiative() + "/dossier/register-initiative/correction";
        PlainForm mine =
                open(user, path).fill("territory", "Quindío").fill("correctionGrounds", "Faltaba el territorio");
        submit(
                302,
                user,
                open(user, path)
                        .fill("activityName", "Cafés especiales")
                        .fill("correctionGrounds", "Otro nombre de actividad"));

        submit(302, user, form(submit(409, user, mine), path));

        assertThat(values(open(user, path)))
                .containsEntry("territory", "Quindío")
                .containsEntry("activityName", "Cafés especiales");
    }

    @Test
    void councilFormsConflictOnlyAfterAChange() throws Exception {
        CouncilFixture.SubmittedMilestone council = councils.council(3);
        String body = "/bodies/" + council.body();
        conflictsOnce(council.admin(), body, "/rule", "workingDaysOpen", "12", "13");
        conflictsOnce(
                council.admin(),
                body,
                "/seats/" + council.seats().get(2) + "/holder",
                "person",
                "one-" + community.person("one", null),
                "other-" + community.person("other", null));
        conflictsOnce(council.chair(), "/rounds/" + councils.last(council).id(), "/deadline", "time", "08:00", "09:00");

        councils.strategic(council, "Prioridades del año");
        String secretary =
                people.find(councils.secretary(council)).orElseThrow().username();
        PlainForm convene = open(council.chair(), body + "/sessions/new").fill("secretary", secretary);
        convene.tick("items", convene.options("items").toArray(String[]::new));
        submit(
                302,
                council.chair(),
                convene.fill("minutes", "90").fill("place", "Sala 1").choose("mode", "MIXED"));
        String sessions =
                Answer.of(mvc, 200, get("/api/sessions?body=" + council.body()).with(as.person(council.chair())));
        String session = "/sessions/" + JsonPath.read(sessions, "$.items[0].id");
        conflictsOnce(council.chair(), session, "/move", "place", "Sala 2", "Sala 3");
        conflictsOnce(council.chair(), session + "/agenda", "", "presenter-1", "Ana", "Luis");
    }

    @Test
    void commandsThatEditARecordDeclareIt() {
        assertThat(commands.all())
                .filteredOn(it ->
                        it.page() != null && !(it.command() instanceof Edit || it.command() instanceof ButtonCommand))
                .extracting(it -> it.type().getSimpleName())
                .filteredOn(it -> it.matches("(Change|Correct|Edit|Replace|Update)[A-Z].*"))
                .as("these add a record, show no stored value, or are checked by the settings page")
                .containsExactlyInAnyOrder(
                        "ChangeBaseline", "CorrectMinutes", "ChangeOwnPassword", "ChangeCommunitySetting");
    }

    private void conflictsOnce(UUID user, String page, String suffix, String field, String first, String second)
            throws Exception {
        String opened = Answer.of(mvc, 200, get(page).with(as.visitor(user)));
        submit(
                302,
                user,
                form(opened, page + suffix).fill("grounds", "Hay un festivo").fill(field, first));

        String conflict = submit(
                409,
                user,
                form(opened, page + suffix).fill("grounds", "Hay un festivo").fill(field, second));

        assertThat(conflict).as(field).contains("Última edición", "Usted también cambió");
        submit(302, user, form(conflict, page + suffix));
    }

    private String actorForm(UUID user) {
        String actor = "{\"data\":{\"name\":\"%s\",\"kind\":\"PUBLIC_NATIONAL\"}}".formatted(UUID.randomUUID());
        return "/actors/"
                + JsonPath.read(Answer.of(mvc, 201, post("/api/actors").with(as.person(user)), actor), "$.id")
                + "/change";
    }

    private PlainForm open(UUID user, String path) throws Exception {
        return form(Answer.of(mvc, 200, get(path).with(as.visitor(user))), path);
    }

    private String submit(int status, UUID user, PlainForm form) {
        return press(status, user, form, "complete");
    }

    private String press(int status, UUID user, PlainForm form, String action) {
        MultiValueMap<String, String> parameters = form.parameters();
        parameters.set("_action", action);
        return Answer.of(mvc, status, post(form.target()).params(parameters).with(as.visitor(user)));
    }

    private static PlainForm form(String page, String action) throws Exception {
        return PlainVisitor.all(PlainVisitor.PARSER.parse(page), "form")
                .filter(it -> action.equals(it.getAttributeValue("action")))
                .map(PlainForm::new)
                .reduce((first, last) -> last)
                .orElseThrow();
    }

    private static Map<String, String> values(PlainForm form) {
        return form.parameters().toSingleValueMap();
    }
}
