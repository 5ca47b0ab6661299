package org.hito.audit;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.springframework.test.web.servlet.MockMvc;

/** Creates retention holds and findings, which the demo data lack. */
public final class HoldsAndFindings {

    private HoldsAndFindings() {}

    public static void create(MockMvc mvc, As as) {
        for (String grounds : List.of("Demanda de un proveedor", "Visita de la contraloría")) {
            String hold = "{\"grounds\":\"%s\"}".formatted(grounds);
            String made = Answer.of(mvc, 201, post("/api/retention/holds").with(as.person("admin")), hold);
            Answer.of(
                    mvc,
                    204,
                    post("/api/retention/holds/" + JsonPath.read(made, "$.id") + "/lift")
                            .with(as.person("admin")),
                    hold);
            String finding = Answer.of(mvc, 201, post("/api/findings").with(as.person("auditor")), """
                    {"data":{"title":"%1$s","words":"Falta el acta: %1$s","owner":"%2$s","due":"2199-03-01","entry":"system/1"}}
                    """.formatted(
                            grounds, as.view("professional").id()));
            Answer.of(
                    mvc,
                    200,
                    post("/api/findings/" + JsonPath.read(finding, "$.id") + "/owner")
                            .with(as.person("auditor")),
                    "{\"owner\":\"%s\"}".formatted(as.view("secretary").id()));
        }
        String tasks = Answer.of(mvc, 200, get("/api/tasks?limit=100").with(as.person("secretary")));
        JsonPath.<List<String>>read(tasks, "$.items[?(@.definition == 'answer-finding')].id")
                .forEach(task -> Answer.of(
                        mvc,
                        200,
                        post("/api/tasks/" + task + "/complete").with(as.person("secretary")),
                        "{\"data\":{\"answer\":\"Está en la carpeta de %s\"}}".formatted(task)));
    }
}
