package org.hito.identity.invitation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;

/** A list as an office saves it: titles on top, columns of its own, and a few lines to mend. */
@HitoTest
class InvitationListTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void everyLineSaysWhatIsWrongAndTheOthersAreInvited() throws Exception {
        String mail = UUID.randomUUID() + "@ejemplo.org";
        String read = brought(
                        """
                        Comisión regional;;;;
                        Nombres;Apellidos;Cargo;Correo institucional;Rol
                        Ana María;Ruiz;Gerente;%s;Directora, profesional
                        Luis;Mejía;Analista;luis(a)ejemplo.org;
                        Eva;Mora;Jefe;%s;
                        Iván;Soto;Jefe;;Tesorero
                        Rosa;Peña;;;Auditoría
                        Total: 5;;;;
                        """
                                .formatted(mail, mail))
                .andExpect(status().isCreated())
                .andExpect(jsonPath("$.ready[*].displayName")
                        .value(org.hamcrest.Matchers.contains("Ana María Ruiz", "Rosa Peña")))
                .andExpect(jsonPath("$.ready[0].roles.length()").value(2))
                .andExpect(jsonPath("$.left[0].line").value(8))
                .andExpect(jsonPath("$.wrong[*].line").value(org.hamcrest.Matchers.contains(4, 5, 6)))
                .andExpect(jsonPath("$.wrong[1].errors[0].message").value(containsString("está en la línea 3")))
                .andExpect(jsonPath("$.wrong[2].errors[0].message").value(containsString("«Tesorero» no es un rol")))
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
        String id = JsonPath.read(read, "$.id");
        mvc.perform(get("/invitations/lists/" + id).with(as.visitor("admin")))
                .andExpect(content()
                        .string(allOf(
                                containsString("Crear 2 enlaces"),
                                containsString("La línea 8, «Total: 5», es un total"))));

        String links = mvc.perform(
                        post("/invitations/lists/" + id + "/send").with(csrf()).with(as.visitor("admin")))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
        assertThat(links.split("/invitation\\?token=")).hasSize(3);
        mvc.perform(post("/api/invitation-lists/" + id + "/send").with(as.person("admin")))
                .andExpect(status().isNotFound());

        brought("Nombre;Correo\nAna;" + mail + "\nROSA PEÑA;\n")
                .andExpect(jsonPath("$.known[*].displayName").value(org.hamcrest.Matchers.contains("Ana", "ROSA PEÑA")))
                .andExpect(jsonPath("$.ready").isEmpty());
    }

    @Test
    void whoeverBringsAListSaysWhatItsHeadingsDoNot() throws Exception {
        String read = brought("Quién;Dónde\nOfelia Rúa;Bogotá\n")
                .andReturn()
                .getResponse()
                .getContentAsString(StandardCharsets.UTF_8);
        String id = JsonPath.read(read, "$.id");
        mvc.perform(get("/invitations/lists/" + id).with(as.visitor("admin")))
                .andExpect(content().string(containsString("No se identificó la columna de los nombres")));

        mvc.perform(post("/invitations/lists/" + id + "/columns")
                        .with(csrf())
                        .with(as.visitor("admin"))
                        .param("column", "NAME", ""))
                .andExpect(status().isFound());
        mvc.perform(get("/api/invitation-lists/" + id).with(as.person("admin")))
                .andExpect(jsonPath("$.ready[0].displayName").value("Ofelia Rúa"));
        mvc.perform(get("/api/invitation-lists/" + id).with(as.person("director")))
                .andExpect(status().isForbidden());
    }

    private ResultActions brought(String csv) throws Exception {
        return mvc.perform(multipart("/api/invitation-lists")
                .file(new MockMultipartFile("file", "personas.csv", "text/csv", csv.getBytes(StandardCharsets.UTF_8)))
                .with(as.person("admin")));
    }
}
