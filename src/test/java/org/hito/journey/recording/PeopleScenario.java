package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.json;

import java.util.List;

/** Adds what belongs to single people: a sign-in, a draft, calendars, a finding, an erasure and an invitation. */
record PeopleScenario(Chamber chamber) {

    private static final String PASSWORD = "tres tigres comen trigo";

    void play() throws Exception {
        new PageSession(chamber.url(), "director").get("/me");
        startFormDraft();
        List.of("director", "chair").forEach(person -> chamber.post(person, "/api/calendar/address", "{}", 201));
        chamber.post(
                "auditor",
                "/api/findings",
                "{data: {title: 'Falta un recibo', words: 'El gasto de marzo no tiene recibo', owner: '%s', due: '2199-03-01'}}"
                        .formatted(chamber.person("director")),
                201);
        String erased = addDirector("rosa", "Rosa Elena Arbeláez");
        chamber.post("admin", "/api/people/" + erased + "/erasure", "{ground: 'REQUEST'}", 204);
        String invitation = "{displayName: 'Elvira Montoya', email: '', roles: ['PROFESSIONAL']}";
        chamber.post("admin", "/api/invitations", invitation, 201);
    }

    /** It belongs to a second director, because the first one's draft would end with the next initiative that a test registers. */
    private void startFormDraft() throws Exception {
        String person = chamber.name("startDraftAuthor", addDirector("marcela", "Marcela Ospina Rúa"));
        chamber.client()
                .put("admin", "/api/people/" + person + "/password", json("{password: '%s'}".formatted(PASSWORD)))
                .must(204);
        String token = IntegrationScenario.token(chamber, "marcela", PASSWORD, "{name: 'Portátil', scope: 'WRITE'}")
                .path("token")
                .asString();
        chamber.client().useToken("marcela", token);
        String draft = """
                {data: {name: 'Quesos del Altiplano', opportunity: 'Los hoteles de la costa importan quesos madurados.',
                        municipalities: [{municipality: 'Entrerríos'}, {municipality: 'Belmira'}]}}
                """;
        chamber.client()
                .put("marcela", "/api/forms/register-initiative/draft", json(draft))
                .must(204);
    }

    private String addDirector(String username, String name) {
        String person = "{username: '%1$s', displayName: '%2$s', email: '%1$s@example.org', roles: ['DIRECTOR']}";
        chamber.post("admin", "/api/people", person.formatted(username, name), 201);
        return chamber.person(username);
    }
}
