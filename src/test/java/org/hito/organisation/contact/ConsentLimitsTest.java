package org.hito.organisation.contact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/** Tests contacts of firms that have not joined, contacts without a mail address, and people with several purposes. */
@HitoTest
class ConsentLimitsTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    ReachableContacts reachable;

    @Autowired
    TransactionTemplate transaction;

    private final String name = "Nidia " + UUID.randomUUID();
    private final String mail = UUID.randomUUID() + "@ejemplo.org";
    private MoneyScene scene;
    private UUID firm;
    private String contacts;

    @BeforeEach
    void enrolAFirm() {
        scene = new MoneyScene(context);
        firm = UUID.fromString(scene.firm("Telares"));
        contacts = "/api/actors/" + firm + "/contacts";
    }

    @Test
    void onlyTheRecordingTeamReadsAContactUntilTheFirmJoins() {
        scene.submit(201, contacts, data("name", "Otilia Brand", "mail", "o@ejemplo.org", "purpose", "PARTICIPATION"));
        MoneyScene other = new MoneyScene(context);
        UUID initiative = other.stage.initiative();
        Map<String, Object> data = data("mail", mail, "otherPurposes", List.of("NEWS"));
        other.submit(403, contacts, data);
        other.submit(404, contacts + "?initiative=" + scene.stage.initiative(), data);

        JsonNode contact = other.submit(201, contacts + "?initiative=" + initiative, data);

        String id = contact.path("id").asString();
        assertThat(contact.at("/consent/text").asString())
                .contains(scene.bean(Initiatives.class).get(initiative).name());
        assertThat(views(other))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it).contains(name).doesNotContain("Otilia"));
        assertThat(views(scene)).noneMatch(it -> it.contains(name));
        assertThat(scene.page("/contacts/names?q=Nidia") + list(other, "NEWS")).doesNotContain(name);
        assertThat(scene.page("/initiatives/" + scene.stage.initiative() + "/newsletter-contacts.csv"))
                .doesNotContain(mail);
        assertThat(scene.bean(ContactTable.class).addressesIn(scene.stage.initiative()))
                .hasSize(1);
        assertThat(reachable.of(firm, ContactPurpose.SERVICES)).isEmpty();
        scene.post(404, "/api/contacts/" + id + "/erase", Map.of());
        scene.correct(404, "contact", id, "position", "Gerente", "consented", true);
        scene.annul(409, "organisation", firm.toString());
        other.post(403, "/api/contacts/" + id + "/invitation", Map.of());
        other.correct(200, "contact", id, "mail", "otro-" + mail, "consented", true);
        assertThat(views(scene)).noneMatch(it -> it.contains(name));

        transaction.executeWithoutResult(status -> scene.bean(ParticipantRegister.class)
                .register(
                        initiative,
                        List.of(KnownFirm.named(scene.bean(Organisations.class).name(firm)))));

        assertThat(views(scene)).isNotEmpty().allMatch(it -> it.contains(name));
        assertThat(reachable.of(firm, ContactPurpose.SERVICES)).isPresent();
    }

    @Test
    void thePageKeepsTheRecordingInitiative() {
        MoneyScene other = new MoneyScene(context);
        String form = "/actors/" + firm + "/contacts/new?initiative=" + other.stage.initiative();
        assertThat(other.page("/actors/" + firm)).contains(form);
        assertThat(other.page(form)).contains("action=\"" + form, "Si mi organización se vincula");

        other.send(
                302,
                form,
                "name",
                name,
                "mail",
                "",
                "phone",
                "300 111 2233",
                "purpose",
                "SERVICES",
                "obtained",
                "IN_PERSON",
                "consentedOn",
                scene.today,
                "consented",
                true);

        assertThat(list(other, "SERVICES")).contains(name);
    }

    @Test
    void aContactWithOnlyAPhoneIsFoundByItAndGetsNoMail() {
        scene.submit(422, contacts, data());
        scene.submit(422, contacts, data("phone", "-------"));
        scene.submit(422, contacts, data("phone", "310 987 6543", "otherPurposes", List.of("NEWS")));

        JsonNode contact = scene.submit(201, contacts, data("phone", "(310) 987-6543"));

        String id = contact.path("id").asString();
        assertThat(contact.at("/person/mail").stringValue()).isEmpty();
        assertThat(scene.page("/search?q=57 310 9876543")).contains(name);
        assertThat(reachable.of(firm, ContactPurpose.SERVICES)).isEmpty();
        scene.post(409, "/api/contacts/" + id + "/invitation", Map.of());
        scene.correct(200, "contact", id, "position", "Gerente", "consented", true);
        scene.correct(422, "contact", id, "phone", "", "consented", true);
        scene.correct(200, "contact", id, "mail", mail, "consented", true);
        scene.post(201, "/api/contacts/" + id + "/invitation", Map.of());
    }

    @Test
    void correctionAndErasureCoverAllPurposesOfOnePerson() {
        String id = withAllPurposes();
        scene.submit(201, contacts, data("name", "Otilia Brand", "mail", mail));
        assertThat(List.of(scene.page("/actors/" + firm), list(scene, "")))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it).containsOnlyOnce("Corregir: " + name));
        scene.post(
                200,
                "/api/contacts/"
                        + reachable.of(firm, ContactPurpose.NEWS).orElseThrow().id() + "/withdraw",
                Map.of());

        scene.correct(200, "contact", id, "name", "Lidia Roa", "consented", true);
        assertThat(scene.get(contacts).findValuesAsString("name"))
                .containsExactlyInAnyOrder("Lidia Roa", "Lidia Roa", "Otilia Brand");

        String replacement = scene.correct(200, "contact", id, "mail", "otro-" + mail, "consented", true)
                .path("id")
                .asString();
        scene.post(200, "/api/contacts/" + replacement + "/erase", Map.of());
        assertThat(scene.get(contacts).findValuesAsString("status"))
                .containsExactlyInAnyOrder("ERASED", "ERASED", "ERASED", "ACTIVE");
    }

    @Test
    void aLinkWithdrawsOnePurposeOrAll() {
        withAllPurposes();
        String link = transaction.execute(status -> scene.bean(ConsentLinks.class)
                .of(reachable.of(firm, ContactPurpose.NEWS).orElseThrow()));
        assertThat(scene.page(link)).contains("Retirar solo esta", "Retirar todas");
        assertThat(list(scene, "NEWS")).contains(name);

        scene.send(302, link + "/stop");
        assertThat(list(scene, "NEWS")).doesNotContain(name);
        assertThat(list(scene, "SERVICES&sort=job-title&q=nidia")).contains(name);

        scene.send(302, link + "/stop", "all", true);
        assertThat(list(scene, "")).doesNotContain(name);
    }

    @Test
    void onlyTheTeamExportsItsContacts() {
        String export = "/initiatives/" + scene.stage.initiative() + "/contacts?purpose=SERVICES&export=xlsx";
        CreationScene people = scene.bean(CreationScene.class);
        withAllPurposes();

        Map.of(scene.stage.director(), 200, people.chair(scene.stage), 403, people.person("auditor", "AUDITOR"), 403)
                .forEach((user, status) -> Answer.of(
                        scene.api.mvc(),
                        status,
                        MockMvcRequestBuilders.get(export).with(scene.api.as().visitor(user))));
    }

    private String withAllPurposes() {
        return scene.submit(201, contacts, data("mail", mail, "otherPurposes", List.of(ContactPurpose.values())))
                .path("id")
                .asString();
    }

    private List<String> views(MoneyScene team) {
        return List.of(
                team.get(contacts).toString(),
                team.page("/actors/" + firm),
                team.page("/search?q=Nidia"),
                list(team, ""));
    }

    private static String list(MoneyScene team, String purpose) {
        return team.page("/initiatives/" + team.stage.initiative() + "/contacts?purpose=" + purpose);
    }

    private Map<String, Object> data(Object... changes) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "name",
                name,
                "purpose",
                "SERVICES",
                "obtained",
                "IN_PERSON",
                "consentedOn",
                scene.today,
                "consented",
                true));
        for (int i = 0; i < changes.length; i += 2) {
            data.put((String) changes[i], changes[i + 1]);
        }
        return data;
    }
}
