package org.hito.admin.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PeopleRegister.NewPerson;
import org.hito.organisation.register.ActorKind;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

/** Checks that erasure also removes short forms of a person's name, unless they could mean another person. */
@HitoTest
class ErasedFormsTest {

    private static final String MARK = "[borrado";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    PeopleRegister register;

    /** A unique marker made of letters only, like a real name. */
    private final String mark = UUID.randomUUID()
            .toString()
            .substring(0, 8)
            .chars()
            .mapToObj(it -> Character.toString('a' + it % 16))
            .collect(Collectors.joining());

    private final String barrientos = "Barrientos" + mark;
    private final String cuervo = "Cuérvo" + mark;

    @Test
    void todosAndCommentsLoseTheNameAndSavedViewsAreDeleted(@Autowired JdbcTemplate jdbc) {
        String name = "Yolima " + barrientos;
        UUID person = person(name);
        CreationFixture.Stage stage = fixture.registered();
        RequestPostProcessor director = as.person(stage.director());
        String initiative = "/api/initiatives/" + stage.initiative();
        String form = "{\"data\":{\"title\":\"Llamar a %s\",\"assignee\":\"%s\",\"due\":\"2190-01-01\"}}"
                .formatted(name, stage.director());
        String todo =
                JsonPath.read(Answer.of(mvc, 201, post(initiative + "/todos").with(director), form), "$.id");
        Answer.of(mvc, 201, post("/api/comments/todos/" + todo).with(director), "{\"text\":\"Vino " + name + "\"}");
        Answer.of(mvc, 201, post("/api/inbox/views").with(as.person(person)), "{\"name\":\"Todo\"}");

        erase(person);

        for (String list : List.of("/todos", "/comments", "/history")) {
            assertThat(Answer.of(mvc, 200, get(initiative + list).with(director)))
                    .contains(MARK)
                    .doesNotContain(barrientos);
        }
        assertThat(jdbc.queryForList("SELECT id FROM inbox_saved_filter WHERE person = ?", person))
                .isEmpty();
    }

    @Test
    void theSearchAndItsIndexLoseTheName(@Autowired JdbcTemplate jdbc) {
        String name = "Yolima " + barrientos;
        UUID person = person(name);
        CreationFixture.Stage stage = fixture.registered();
        fixture.workOn(
                stage, "formulate-hypothesis", it -> it.put("hypothesis", "Lo propuso " + name + " en Guatapurí"));
        UnaryOperator<String> search =
                it -> Answer.of(mvc, 200, get("/api/search").param("q", it).with(as.person(stage.director())));
        assertThat(search.apply(barrientos)).contains("Lo propuso " + name);

        erase(person);

        assertThat(search.apply(barrientos)).doesNotContain(barrientos);
        assertThat(search.apply("guatapuri")).contains(MARK).doesNotContain(barrientos);
        assertThat(jdbc.queryForList("SELECT word FROM search_word", String.class))
                .contains("guatapuri")
                .doesNotContain(barrientos.toLowerCase(Locale.ROOT));
    }

    @Test
    void shorterFormsOfTheNameAreErasedFromAFinding() {
        UUID person = person("Yolima " + barrientos + " " + cuervo);
        String finding = finding("Yolima " + barrientos + " no firmó. Lo dijo YOLIMA\\n" + barrientos.toUpperCase()
                + " el lunes; la señora " + barrientos + " Cuervo" + mark + " lo negó, y Yolima volvió.");

        String outlook = send(200, "admin", get("/api/people/" + person + "/erasure"), null);
        assertThat(JsonPath.<List<String>>read(outlook, "$.words"))
                .contains(
                        "Yolima " + barrientos + " " + cuervo,
                        "Yolima " + barrientos,
                        "Yolima " + cuervo,
                        barrientos + " " + cuervo);
        assertThat(page(person)).contains("Yolima " + barrientos + " · ");

        erase(person);

        assertThat(JsonPath.<String>read(send(200, "auditor", get(finding), null), "$.words"))
                .doesNotContainIgnoringCase(mark)
                .matches(
                        "\\[borrado[^]]+] no firmó\\. Lo dijo \\[borrado[^]]+] el lunes; la señora \\[borrado[^]]+] lo negó,"
                                + " y Yolima volvió\\.");
    }

    @Test
    void ambiguousNameFormsAreKeptAndThePreviewExplainsWhy() {
        UUID person = person("Juan Carlos " + barrientos + " " + cuervo);
        UUID other = person("Juan " + barrientos + " Díaz");
        community.addParticipant(
                fixture.registered().initiative(), "Telares Carlos " + cuervo + " SAS", ActorKind.FIRM);
        String finding = finding("Vino Juan " + barrientos + ", con Juan Carlos y Carlos " + barrientos + ".");

        String outlook = send(200, "admin", get("/api/people/" + person + "/erasure"), null);
        assertThat(JsonPath.<List<String>>read(outlook, "$.sharedWords[?(@.why == 'OTHERS')].word"))
                .containsExactlyInAnyOrder("Juan " + barrientos, "Carlos " + cuervo);
        assertThat(JsonPath.<List<String>>read(outlook, "$.sharedWords[?(@.why == 'GIVEN')].word"))
                .containsExactly("Juan Carlos");
        assertThat(JsonPath.<Integer>read(outlook, "$.shared")).isEqualTo(3);
        assertThat(page(person))
                .contains("registrada: Juan " + barrientos + " · Carlos " + cuervo, "nombres de pila")
                .doesNotContain("??");

        erase(person);

        assertThat(JsonPath.<String>read(send(200, "auditor", get(finding), null), "$.words"))
                .startsWith("Vino Juan " + barrientos + ", con Juan Carlos y " + MARK);
        assertThat(send(200, "admin", get("/api/people/" + other), null)).contains("Juan " + barrientos + " Díaz");
    }

    @Test
    void twoWordNameIsErasedOnlyAsAWhole() {
        UUID person = person("Yolima " + barrientos);
        String finding = finding("Lo dijo Yolima " + barrientos + ", hermana de Luz " + barrientos + ".");
        assertThat(JsonPath.<List<String>>read(
                        send(200, "admin", get("/api/people/" + person + "/erasure"), null), "$.words"))
                .containsExactly("Yolima " + barrientos, "y-" + mark);

        erase(person);

        assertThat(JsonPath.<String>read(send(200, "auditor", get(finding), null), "$.words"))
                .startsWith("Lo dijo " + MARK)
                .endsWith(", hermana de Luz " + barrientos + ".");
    }

    private UUID person(String name) {
        String username = name.charAt(0) + "-" + mark + (name.endsWith("Díaz") ? "-d" : "");
        return community.as(
                as.view("admin").id(), () -> register.add(new NewPerson(username.toLowerCase(), name, null, Set.of())));
    }

    /** Creates a finding and returns its API path. */
    private String finding(String text) {
        String sent =
                "{\"data\":{\"title\":\"Falta una firma\",\"words\":\"%s\",\"owner\":\"%s\",\"due\":\"2199-03-01\"}}"
                        .formatted(text, as.view("director").id());
        return "/api/findings/" + JsonPath.read(send(201, "auditor", post("/api/findings"), sent), "$.id");
    }

    private String page(UUID person) {
        return Answer.of(
                mvc,
                200,
                get("/people/" + person + "/erasure").param("whole", "true").with(as.visitor("admin")));
    }

    private void erase(UUID person) {
        send(204, "admin", post("/api/people/" + person + "/erasure"), "{\"ground\":\"REQUEST\"}");
    }

    private String send(int status, String who, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(who)), body);
    }
}
