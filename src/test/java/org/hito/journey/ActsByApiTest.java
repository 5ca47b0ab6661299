package org.hito.journey;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Whatever is done by a page can be done by the interface: each act of a page has its endpoint, and a new one needs it too. */
@HitoTest
class ActsByApiTest {

    /** Acts of pages only: what a browser needs between reading a form and sending it, and its own session. */
    private static final Set<String> OF_THE_BROWSER = Set.of(
            "/actors/new/fields",
            "/actors/{id}/change/fields",
            "/initiatives/new/fields",
            "/initiatives/brought-in/fields",
            "/initiatives/{id}/arrival/correction/fields",
            "/initiatives/{id}/dossier/{form}/correction/fields",
            "/initiatives/{id}/dossier/{form}/correction/draft",
            "/initiatives/{id}/direction/new/fields",
            "/initiatives/{id}/funding/new/fields",
            "/initiatives/{id}/services/new/fields",
            "/initiatives/{id}/results/new/fields",
            "/needs/{id}/answer/fields",
            "/initiatives/{id}/encounters/new/fields",
            "/deals/{id}/correction/fields",
            "/encounters/{id}/answers/fields",
            "/agreed-contacts/{id}/correction/fields",
            "/networks/{id}/events/fields",
            "/commitments/{id}/result/fields",
            "/tasks/{id}/fields",
            "/rounds/{id}/ballot/fields",
            "/bodies/{id}/choices/new/fields",
            "/bodies/{id}/sessions/new/fields",
            "/bodies/{id}/sessions/new/{agenda}/fields",
            "/sign-in",
            "/sign-in/demo",
            "/sign-in/passkey",
            "/me/passkeys",
            "/me/passkeys/{id}",
            "/me/passkeys/{id}/remove",
            "/sign-out");

    /** Acts whose endpoint is not the same path below {@code /api}. */
    private static final Map<String, String> ELSEWHERE = Map.ofEntries(
            entry("/actors/new", "POST /api/actors"),
            entry("/actors/{id}/change", "PUT /api/actors/{id}"),
            entry("/actors/imports/waiting/{id}", "POST /api/actor-imports"),
            entry("/actors/imports", "POST /api/actor-imports"),
            entry("/actors/imports/{id}/confirm", "POST /api/actor-imports/{id}/confirm"),
            entry("/actors/imports/{id}/corrections", "POST /api/actor-imports/{id}/corrections"),
            entry("/actors/imports/{id}/discard", "DELETE /api/actor-imports/{id}"),
            entry("/actors/{id}/contacts/new", "POST /api/actors/{id}/contacts"),
            entry("/initiatives/{id}/enrolments/new", "POST /api/initiatives/{id}/enrolments"),
            entry("/initiatives/new", "POST /api/initiatives"),
            entry("/initiatives/brought-in", "POST /api/initiatives/brought-in"),
            entry("/initiatives/brought-in/file", "POST /api/initiatives/brought-in/file"),
            entry("/initiatives/{id}/funding/new", "POST /api/contributions"),
            entry("/initiatives/{id}/services/new", "POST /api/services"),
            entry("/services/{id}/deliver", "POST /api/service-deliveries"),
            entry("/community", "PUT /api/community/{setting}"),
            entry("/community/{setting}", "PUT /api/community/{setting}"),
            entry("/communities/{id}/remove", "DELETE /api/communities/{id}"),
            entry("/initiatives/{id}/communications/new", "POST /api/initiatives/{id}/communications"),
            entry("/initiatives/{id}/publications/new", "POST /api/initiatives/{id}/publications"),
            entry("/initiatives/{id}/results/design/change", "PUT /api/initiatives/{id}/evaluation-design"),
            entry("/initiatives/{id}/results/new", "POST /api/initiatives/{id}/indicators"),
            entry(
                    "/initiatives/{id}/years/{year}/actions/{action}/link/withdraw",
                    "DELETE /api/initiatives/{id}/years/{year}/actions/{action}/link"),
            entry("/progress/{secret}", "POST /api/initiatives/{id}/years/{year}/actions/{action}"),
            entry("/initiatives/{id}/results/lines", "POST /api/initiatives/{id}/measurements"),
            entry("/initiatives/{id}/results/lines/file", "POST /api/initiatives/{id}/measurements/file"),
            entry("/initiatives/{id}/results/lines/look", "POST /api/initiatives/{id}/measurements/preview"),
            entry("/initiatives/{id}/results/lines/right", "POST /api/initiatives/{id}/measurements/right"),
            entry("/initiatives/{id}/direction/new", "POST /api/initiatives/{id}/direction"),
            entry("/initiatives/{id}/groups/new", "POST /api/initiatives/{id}/groups"),
            entry("/initiatives/{id}/representation/new", "POST /api/initiatives/{id}/representation"),
            entry("/findings/new", "POST /api/findings"),
            entry("/firms/{secret}", "POST /api/needs/{id}/outcome"),
            entry("/firms/{secret}/stop", "POST /api/contacts/{id}/withdraw"),
            entry("/consents/{secret}/stop", "POST /api/contacts/{id}/withdraw"),
            entry(
                    "/initiatives/{id}/needs/questions/{question}/withdraw",
                    "DELETE /api/initiatives/{id}/needs/questions/{question}"),
            entry("/initiatives/{id}/anchors/new", "POST /api/initiatives/{id}/anchors"),
            entry("/anchors/{id}/change", "PUT /api/anchors/{id}"),
            entry("/initiatives/{id}/networks/new", "POST /api/initiatives/{id}/networks"),
            entry("/initiatives/{id}/needs/new", "POST /api/initiatives/{id}/needs"),
            entry("/initiatives/{id}/markets/new", "POST /api/initiatives/{id}/markets"),
            entry("/contacts/{id}/invitation/end", "DELETE /api/contacts/{id}/invitation"),
            entry("/firm/questions/{id}", "POST /api/firm/questions/{id}/answer"),
            entry("/initiatives/{id}/encounters/new", "POST /api/initiatives/{id}/encounters"),
            entry("/encounters/{id}/door", "POST /api/encounters/{id}/guests"),
            entry("/encounters/{id}/door/marks", "POST /api/encounters/{id}/guests"),
            entry("/initiatives/{id}/agreement/write", "POST /api/initiatives/{id}/agreement"),
            entry("/initiatives/{id}/agreement/record", "POST /api/initiatives/{id}/agreement/signatures"),
            entry("/representations/{id}/change", "PUT /api/representations/{id}"),
            entry("/groups/{id}/change", "PUT /api/groups/{id}"),
            entry("/projects/{id}/spendings/new", "POST /api/projects/{id}/spendings"),
            entry("/initiatives/{id}/projects/new", "POST /api/initiatives/{id}/projects"),
            entry("/inbox/notices/{id}/dismiss", "POST /api/notices/{id}/dismiss"),
            entry("/tasks/{id}", "POST /api/tasks/{id}/complete"),
            entry("/tasks/{id}/give-back", "POST /api/tasks/{id}/unclaim"),
            entry("/bodies/{id}/rule", "POST /api/bodies/{id}/rules"),
            entry("/bodies/{id}/seats/{seat}/vacate", "DELETE /api/bodies/{id}/seats/{seat}/holder"),
            entry("/bodies/{id}/seats/{seat}/substitute/end", "DELETE /api/bodies/{id}/seats/{seat}/substitute"),
            entry("/bodies/{id}/sessions/new", "POST /api/sessions"),
            entry("/bodies/{id}/choices/new", "POST /api/bodies/{id}/choices"),
            entry("/sessions/{id}/items/{number}/hands", "POST /api/sessions/{id}/items/{number}/show-of-hands"),
            entry("/sessions/{id}/papers/{paper}/remove", "DELETE /api/sessions/{id}/papers/{paper}"),
            entry("/sessions/{id}/guests/{guest}/remove", "DELETE /api/sessions/{id}/guests/{guest}"),
            entry("/invitations/{id}/withdraw", "DELETE /api/invitations/{id}"),
            entry("/invitations/lists", "POST /api/invitation-lists"),
            entry("/invitations/lists/{id}/columns", "POST /api/invitation-lists"),
            entry("/invitations/lists/{id}/send", "POST /api/invitation-lists/{id}/send"),
            entry("/invitation", "POST /api/invitations/taken-up"),
            entry("/people/{id}/passkeys/remove", "DELETE /api/people/{id}/passkeys"),
            entry("/people/{id}/sessions/end", "DELETE /api/people/{id}/sessions"),
            entry("/people/{id}/tokens/{token}/revoke", "DELETE /api/people/{id}/tokens/{token}"),
            entry("/calendar/address", "POST /api/calendar/address"),
            entry("/cockpit/council/{item}/propose", "POST /api/items/{id}/propose"),
            entry("/bodies/{id}/agendas/{agenda}/remove", "DELETE /api/bodies/{id}/agendas/{agenda}"),
            entry("/bodies/{id}/sessions/new/{agenda}", "POST /api/sessions"),
            entry("/cockpit/council/{item}/withdraw", "DELETE /api/items/{id}/propose"),
            entry("/calendar/address/withdraw", "DELETE /api/calendar/address"),
            entry("/me/accounts/{id}/leave", "DELETE /api/me/accounts/{id}"),
            entry("/me/tokens", "POST /api/tokens"),
            entry("/me/tokens/{id}/revoke", "DELETE /api/tokens/{id}"),
            entry("/rounds/{id}/proof", "GET /api/rounds/{id}/proof.zip"),
            entry("/initiatives/{id}/proof", "GET /api/initiatives/{id}/proof.zip"),
            entry("/audit/proof", "GET /api/audit/proof.zip"),
            entry("/audit/sample/proof", "GET /api/audit/sample.zip"),
            entry("/community/export", "GET /api/community/export.zip"),
            entry("/mail-queue/{id}/retry", "POST /api/mail-queue/mails/{id}/retry"));

    /** Pages that are read and are more than a form or a frame, by what answers the same to a program. */
    private static final Map<String, String> READINGS = Map.ofEntries(
            entry("/actors", "GET /api/actors"),
            entry("/actors/{id}", "GET /api/actors/{id}"),
            entry("/actors/{id}/contacts", "GET /api/actors/{id}/contacts"),
            entry("/actors/duplicates", "GET /api/actors/duplicates"),
            entry("/actors/imports/{id}", "GET /api/actor-imports/{id}"),
            entry("/actors.csv", "GET /api/actors.csv"),
            entry("/actors.xlsx", "GET /api/actors.xlsx"),
            entry("/audit", "GET /api/audit/streams"),
            entry("/audit/sample", "GET /api/audit/sample"),
            entry("/audit/search", "GET /api/audit/search"),
            entry("/audit/search.csv", "GET /api/audit/search"),
            entry("/audit/search.json", "GET /api/audit/search"),
            entry("/audit/streams/{stream}/{seq}", "GET /api/audit/streams/{stream}/entries/{seq}"),
            entry("/audit/system", "GET /api/audit"),
            entry("/findings", "GET /api/findings"),
            entry("/findings/{id}", "GET /api/findings/{id}"),
            entry("/audit/verification", "GET /api/audit/verification"),
            entry("/bodies", "GET /api/bodies"),
            entry("/bodies/{id}", "GET /api/bodies/{id}"),
            entry("/cockpit", "GET /api/portfolio"),
            entry("/cockpit/council", "GET /api/portfolio/councils"),
            entry("/conditions", "GET /api/conditions"),
            entry("/conditions/{id}", "GET /api/conditions/{id}"),
            entry("/charges", "GET /api/charges"),
            entry("/charges/{id}", "GET /api/charges/{id}"),
            entry("/contributions/{id}", "GET /api/contributions/{id}"),
            entry("/inbox", "GET /api/notices"),
            entry("/initiatives", "GET /api/initiatives"),
            entry("/initiatives/{id}", "GET /api/initiatives/{id}"),
            entry("/initiatives/{id}/actors", "GET /api/initiatives/{id}/actors"),
            entry("/initiatives/{id}/council", "GET /api/rounds"),
            entry("/initiatives/{id}/diagram", "GET /api/initiatives/{id}/processes"),
            entry("/initiatives/{id}/dossier", "GET /api/initiatives/{id}/dossier"),
            entry("/initiatives/{id}/dossier.pdf", "GET /api/initiatives/{id}/dossier.pdf"),
            entry("/initiatives/{id}/continuity", "GET /api/initiatives/{id}/continuity"),
            entry("/initiatives/{id}/drill", "GET /api/initiatives/{id}/drill"),
            entry("/initiatives/{id}/enrolments", "GET /api/initiatives/{id}/enrolments"),
            entry("/initiatives/{id}/funding", "GET /api/initiatives/{id}/funding"),
            entry("/initiatives/{id}/history", "GET /api/initiatives/{id}/history"),
            entry("/initiatives/{id}/history/verification", "GET /api/initiatives/{id}/history/verification"),
            entry("/incidents", "GET /api/incidents"),
            entry("/setup-warnings", "GET /api/setup-warnings"),
            entry("/mail-queue", "GET /api/mail-queue"),
            entry("/minutes", "GET /api/minutes"),
            entry("/minutes/{id}", "GET /api/minutes/{id}"),
            entry("/minutes/{id}/draft", "GET /api/minutes/{id}/draft"),
            entry("/minutes/{id}/pdf", "GET /api/minutes/{id}/pdf"),
            entry("/me", "GET /api/me"),
            entry("/me/accounts", "GET /api/me/accounts"),
            entry("/newcomers", "GET /api/newcomers"),
            entry("/me/notifications", "GET /api/me/notifications"),
            entry("/opinions/{id}", "GET /api/opinions/{id}"),
            entry("/initiatives/{id}/projects", "GET /api/projects"),
            entry("/projects", "GET /api/projects"),
            entry("/initiatives/{id}/direction", "GET /api/initiatives/{id}/direction"),
            entry("/initiatives/{id}/founding", "GET /api/initiatives/{id}/founding"),
            entry("/initiatives/{id}/needs", "GET /api/initiatives/{id}/needs"),
            entry("/needs/{id}", "GET /api/needs/{id}"),
            entry("/initiatives/{id}/commitments", "GET /api/initiatives/{id}/commitments"),
            entry("/initiatives/{id}/anchors", "GET /api/initiatives/{id}/anchors"),
            entry("/anchors/{id}", "GET /api/anchors/{id}"),
            entry("/firm", "GET /api/firm"),
            entry("/initiatives/{id}/markets", "GET /api/initiatives/{id}/markets"),
            entry("/initiatives/{id}/encounters", "GET /api/initiatives/{id}/encounters/results"),
            entry("/encounters/{id}", "GET /api/encounters/{id}"),
            entry("/encounters/{id}/door", "GET /api/encounters/{id}/guests"),
            entry("/initiatives/{id}/networks", "GET /api/initiatives/{id}/networks"),
            entry("/networks/{id}", "GET /api/networks/{id}"),
            entry("/initiatives/{id}/representation", "GET /api/initiatives/{id}/representation"),
            entry("/initiatives/{id}/agreement", "GET /api/initiatives/{id}/agreement"),
            entry("/representations/{id}", "GET /api/representations/{id}"),
            entry("/initiatives/{id}/groups", "GET /api/initiatives/{id}/groups"),
            entry("/projects/{id}/sheets/{number}", "GET /api/projects/{id}/sheets/{number}"),
            entry("/projects/{id}", "GET /api/projects/{id}"),
            entry("/projects/{id}/report.pdf", "GET /api/projects/{id}/report.pdf"),
            entry("/groups/{id}", "GET /api/groups/{id}"),
            entry("/projects/{id}/documents", "GET /api/projects/{id}/documents"),
            entry("/projects/{id}/history", "GET /api/projects/{id}/history"),
            entry("/projects/{id}/diagram", "GET /api/projects/{id}/processes"),
            entry("/projects/{id}/diagram/{process}", "GET /api/projects/{id}/processes"),
            entry("/projects/{id}/diagram/{process}/steps/{element}", "GET /api/projects/{id}/history"),
            entry("/communities", "GET /api/communities"),
            entry("/community", "GET /api/community"),
            entry("/initiatives/{id}/communications", "GET /api/initiatives/{id}/communications"),
            entry("/initiatives/{id}/publications", "GET /api/initiatives/{id}/publications"),
            entry("/public", "GET /public/community.json"),
            entry("/initiatives/{id}/results/design", "GET /api/initiatives/{id}/evaluation-design"),
            entry("/initiatives/{id}/results", "GET /api/initiatives/{id}/indicators"),
            entry("/indicators/{id}", "GET /api/indicators/{id}"),
            entry("/invitations", "GET /api/invitations"),
            entry("/invitations/lists/{id}", "GET /api/invitation-lists/{id}"),
            entry("/people", "GET /api/people"),
            entry("/people/{id}", "GET /api/people/{id}"),
            entry("/rounds/{id}", "GET /api/rounds/{id}"),
            entry("/search", "GET /api/search"),
            entry("/services", "GET /api/services"),
            entry("/initiatives/{id}/services", "GET /api/services"),
            entry("/services/{id}", "GET /api/services/{id}"),
            entry("/tasks/{id}", "GET /api/tasks/{id}/form"));

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Test
    void everyActOfAPageHasItsEndpoint() {
        Set<String> endpoints = endpoints();
        Set<String> acts = mapped(RequestMethod.POST).stream()
                .filter(it -> !it.startsWith("/api/") && !OF_THE_BROWSER.contains(it))
                .collect(Collectors.toSet());
        assertThat(acts).hasSizeGreaterThan(30).containsAll(ELSEWHERE.keySet());
        assertThat(acts).isNotEmpty().allSatisfy(act -> assertThat(endpoints)
                .as("what does the same as the page's " + act)
                .containsAnyElementsOf(
                        ELSEWHERE.containsKey(act)
                                ? List.of(ELSEWHERE.get(act))
                                : List.of("POST /api" + act, "PUT /api" + act, "PATCH /api" + act)));
    }

    @Test
    void whatAPageTellsIsToldToProgramsToo() {
        assertThat(mapped(RequestMethod.GET)).containsAll(READINGS.keySet());
        assertThat(endpoints()).containsAll(READINGS.values());
    }

    private Set<String> endpoints() {
        return List.of(RequestMethod.values()).stream()
                .flatMap(method -> mapped(method).stream().map(it -> method + " " + it))
                .collect(Collectors.toSet());
    }

    private Set<String> mapped(RequestMethod method) {
        return mappings.getHandlerMethods().keySet().stream()
                .filter(it -> it.getMethodsCondition().getMethods().contains(method))
                .flatMap(it -> it.getPatternValues().stream())
                .collect(Collectors.toSet());
    }
}
