package org.hito.organisation.contact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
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
    private MoneyFixture fixture;
    private UUID firm;
    private String contacts;

    @BeforeEach
    void enrolAFirm() {
        fixture = new MoneyFixture(context);
        firm = UUID.fromString(fixture.firm("Telares"));
        contacts = "/api/actors/" + firm + "/contacts";
    }

    @Test
    void onlyTheRecordingTeamReadsAContactUntilTheFirmJoins() {
        fixture.submit(
                201, contacts, data("name", "Otilia Brand", "mail", "o@ejemplo.org", "purpose", "PARTICIPATION"));
        MoneyFixture other = new MoneyFixture(context);
        UUID initiative = other.stage.initiative();
        Map<String, Object> data = data("mail", mail, "otherPurposes", List.of("NEWS"));
        other.submit(403, contacts, data);
        other.submit(404, contacts + "?initiative=" + fixture.stage.initiative(), data);

        JsonNode contact = other.submit(201, contacts + "?initiative=" + initiative, data);

        String id = contact.path("id").asString();
        assertThat(contact.at("/consent/text").asString())
                .contains(fixture.bean(Initiatives.class).get(initiative).name());
        assertThat(views(other))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it).contains(name).doesNotContain("Otilia"));
        assertThat(String.join("\n", views(fixture))).doesNotContain(name);
        assertThat(fixture.page("/contacts/names?q=Nidia") + list(other, "NEWS"))
                .doesNotContain(name);
        assertThat(fixture.page("/initiatives/" + fixture.stage.initiative() + "/newsletter-contacts.csv"))
                .doesNotContain(mail);
        assertThat(fixture.bean(ContactTable.class).addressesIn(fixture.stage.initiative()))
                .hasSize(1);
        assertThat(reachable.of(firm, ContactPurpose.SERVICES)).isEmpty();
        fixture.post(404, "/api/contacts/" + id + "/erase", Map.of());
        fixture.correct(404, "contact", id, "position", "Gerente", "consented", true);
        fixture.annul(409, "organisation", firm.toString());
        other.post(403, "/api/contacts/" + id + "/invitation", Map.of());
        other.correct(200, "contact", id, "mail", "otro-" + mail, "consented", true);
        assertThat(String.join("\n", views(fixture))).doesNotContain(name);

        transaction.executeWithoutResult(status -> fixture.bean(ParticipantRegister.class)
                .register(
                        initiative,
                        List.of(KnownFirm.named(
                                fixture.bean(Organisations.class).name(firm)))));

        assertThat(views(fixture)).isNotEmpty().allMatch(it -> it.contains(name));
        assertThat(reachable.of(firm, ContactPurpose.SERVICES)).isPresent();
    }

    @Test
    void thePageKeepsTheRecordingInitiative() {
        MoneyFixture other = new MoneyFixture(context);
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
                fixture.today,
                "consented",
                true);

        assertThat(list(other, "SERVICES")).contains(name);
    }

    @Test
    void aContactWithOnlyAPhoneIsFoundByItAndGetsNoMail() {
        fixture.submit(422, contacts, data());
        fixture.submit(422, contacts, data("phone", "-------"));
        fixture.submit(422, contacts, data("phone", "310 987 6543", "otherPurposes", List.of("NEWS")));

        JsonNode contact = fixture.submit(201, contacts, data("phone", "(310) 987-6543"));

        String id = contact.path("id").asString();
        assertThat(contact.at("/person/mail").stringValue()).isEmpty();
        assertThat(fixture.page("/search?q=57 310 9876543")).contains(name);
        assertThat(reachable.of(firm, ContactPurpose.SERVICES)).isEmpty();
        fixture.post(409, "/api/contacts/" + id + "/invitation", Map.of());
        fixture.correct(200, "contact", id, "position", "Gerente", "consented", true);
        fixture.correct(422, "contact", id, "phone", "", "consented", true);
        fixture.correct(200, "contact", id, "mail", mail, "consented", true);
        fixture.post(201, "/api/contacts/" + id + "/invitation", Map.of());
    }

    @Test
    void correctionAndErasureCoverAllPurposesOfOnePerson() {
        String id = withAllPurposes();
        fixture.submit(201, contacts, data("name", "Otilia Brand", "mail", mail));
        assertThat(List.of(fixture.page("/actors/" + firm), list(fixture, "")))
                .allSatisfy(it -> assertThat(it).containsOnlyOnce("Corregir: " + name));
        fixture.post(
                200,
                "/api/contacts/"
                        + reachable.of(firm, ContactPurpose.NEWS).orElseThrow().id() + "/withdraw",
                Map.of());

        fixture.correct(200, "contact", id, "name", "Lidia Roa", "consented", true);
        assertThat(fixture.get(contacts).findValuesAsString("name"))
                .containsExactlyInAnyOrder("Lidia Roa", "Lidia Roa", "Otilia Brand");

        String replacement = fixture.correct(200, "contact", id, "mail", "otro-" + mail, "consented", true)
                .path("id")
                .asString();
        fixture.post(200, "/api/contacts/" + replacement + "/erase", Map.of());
        assertThat(fixture.get(contacts).findValuesAsString("status"))
                .containsExactlyInAnyOrder("ERASED", "ERASED", "ERASED", "ACTIVE");
    }

    @Test
    void aLinkWithdrawsOnePurposeOrAll() {
        withAllPurposes();
        String link = transaction.execute(status -> fixture.bean(ConsentLinks.class)
                .of(reachable.of(firm, ContactPurpose.NEWS).orElseThrow()));
        assertThat(fixture.page(link)).contains("Retirar solo esta", "Retirar todas");
        assertThat(list(fixture, "NEWS")).contains(name);

        fixture.send(302, link + "/stop");
        assertThat(list(fixture, "NEWS")).doesNotContain(name);
        assertThat(list(fixture, "SERVICES&sort=job-title&q=nidia")).contains(name);

        fixture.send(302, link + "/stop", "all", true);
        assertThat(list(fixture, "")).doesNotContain(name);
    }

    @Test
    void onlyTheTeamExportsItsContacts() {
        String export = "/initiatives/" + fixture.stage.initiative() + "/contacts?purpose=SERVICES&export=xlsx";
        CreationFixture people = fixture.bean(CreationFixture.class);
        withAllPurposes();

        Map.of(
                        fixture.stage.director(),
                        200,
                        people.chair(fixture.stage),
                        403,
                        people.person("auditor", "AUDITOR"),
                        403)
                .forEach((user, status) -> Answer.of(
                        fixture.api.mvc(),
                        status,
                        MockMvcRequestBuilders.get(export).with(fixture.api.as().visitor(user))));
    }

    private String withAllPurposes() {
        return fixture.submit(201, contacts, data("mail", mail, "otherPurposes", List.of(ContactPurpose.values())))
                .path("id")
                .asString();
    }

    private List<String> views(MoneyFixture team) {
        return List.of(
                team.get(contacts).toString(),
                team.page("/actors/" + firm),
                team.page("/search?q=Nidia"),
                list(team, ""));
    }

    private static String list(MoneyFixture team, String purpose) {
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
                fixture.today,
                "consented",
                true));
        for (int i = 0; i < changes.length; i += 2) {
            data.put((String) changes[i], changes[i + 1]);
        }
        return data;
    }
}
