package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Edit;
import org.hito.creation.phase.CreationScene;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.util.MultiValueMap;

/** Two people open the same edit form, and the second one saves after the first. */
@HitoTest
class StaleFormsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    Community community;

    @Autowired
    CreationScene creation;

    @Autowired
    Commands commands;

    @Test
    void aStaleFormShowsTheOtherChangeAndSavesBothOnTheSecondTry() throws Exception {
        UUID ana = community.person("Ana", "DIRECTOR");
        UUID luis = community.person("Luis", "DIRECTOR");
        String path = actorForm(ana);
        String name = UUID.randomUUID().toString();
        PlainForm mine = open(ana, path).fill("name", "");
        mine = form(submit(422, ana, mine), path).fill("name", name);
        submit(302, luis, open(luis, path).fill("municipality", "Pereira"));

        // Redrawing the form and resuming its draft both keep the version that it was opened with.
        mine = form(press(200, ana, mine, "refresh"), path);
        press(302, ana, mine, "draft");
        String conflict = submit(409, ana, open(ana, path));

        assertThat(conflict).contains("Última edición: Luis", ">Pereira<").doesNotContain("Usted también cambió");
        assertThat(values(open(luis, path))).doesNotContainValue(name);
        submit(302, ana, form(conflict, path));
        assertThat(values(open(luis, path))).containsEntry("name", name).containsEntry("municipality", "Pereira");
    }

    @Test
    void aFieldThatBothChangedKeepsTheUsersValueAndAPostWithoutVersionOverwrites() throws Exception {
        UUID ana = community.person("Ana", "DIRECTOR");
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
        UUID ana = community.person("Ana", "ADMINISTRATOR");
        UUID luis = community.person("Luis", "ADMINISTRATOR");
        String path = "/people/" + community.person("Marta", "DIRECTOR");
        PlainForm mine = open(ana, path).fill("displayName", "Marta Ruiz");
        submit(302, luis, open(luis, path).choose("roles", "SECRETARY").choose("enabled", "false"));

        String conflict = submit(409, ana, mine);

        assertThat(conflict).contains("Última edición: Luis", ">Marta Ruiz<");
        assertThat(values(open(ana, path))).containsEntry("displayName", "Marta");
        submit(302, ana, form(conflict, path));
        assertThat(values(open(ana, path)))
                .containsEntry("displayName", "Marta Ruiz")
                .containsEntry("roles", "SECRETARY")
                .doesNotContainKey("enabled");
    }

    @Test
    void aDossierCorrectionKeepsAnEarlierOne() throws Exception {
        CreationScene.Stage stage = creation.registered();
        UUID user = stage.director();
        String path = "/initiatives/" + stage.initiative() + "/dossier/register-initiative/correction";
        PlainForm mine = open(user, path).fill("territory", "Quindío").fill("correctionGrounds", "Faltaba el territorio");
        submit(302, user, open(user, path).fill("activityName", "Cafés especiales").fill("correctionGrounds", "Otro nombre de actividad"));

        submit(302, user, form(submit(409, user, mine), path));

        assertThat(values(open(user, path))).containsEntry("territory", "Quindío").containsEntry("activityName", "Cafés especiales");
    }

    @Test
    void commandsThatEditARecordDeclareIt() {
        assertThat(commands.all())
                .filteredOn(it -> it.page() != null && !(it.command() instanceof Edit))
                .extracting(it -> it.type().getSimpleName())
                .filteredOn(it -> it.matches("(Change|Correct|Edit|Replace|Update)[A-Z].*"))
                .as("these add a record, show no stored value, or are checked by the settings page")
                .containsExactlyInAnyOrder("ChangeBaseline", "CorrectMinutes", "ChangeOwnPassword", "ChangeCommunitySetting");
    }

    private String actorForm(UUID user) {
        String actor = "{\"data\":{\"name\":\"%s\",\"kind\":\"PUBLIC_NATIONAL\"}}".formatted(UUID.randomUUID());
        return "/actors/" + JsonPath.read(Answer.of(mvc, 201, post("/api/actors").with(as.person(user)), actor), "$.id") + "/change";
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
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, String> values(PlainForm form) {
        return form.parameters().toSingleValueMap();
    }
}
