package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.time.Duration;
import java.util.UUID;
import org.hito.identity.password.ForgottenPassword;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** Tests the mails that give access: an invitation, and a password reset link. */
@MailTest
@ExtendWith(SendsTwice.class)
class InvitedPeopleTest {

    private static final String PASSWORD = "cuatro hitos en marcha";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    RecordingMailSender sender;

    @Autowired
    MailJob mailJob;

    @Autowired
    ForgottenPassword forgotten;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    @Test
    void personInvitedByMailSetsAPasswordAndIsSignedIn() throws Exception {
        String mail = invited("Berta Ossa");
        String link = link(mail, "/invitation?token=");
        assertThat(kept(mail)).isEmpty();

        mvc.perform(get(link)).andExpect(status().isOk()).andExpect(content().string(containsString("Berta Ossa")));
        mvc.perform(taking(link, "corta"))
                .andExpect(status().isUnprocessableContent())
                .andExpect(content().string(containsString("Mínimo 10 caracteres")));
        var in = mvc.perform(taking(link, PASSWORD))
                .andExpect(redirectedUrl("/"))
                .andReturn();
        mvc.perform(get("/me").cookie(in.getResponse().getCookie("SESSION")))
                .andExpect(content().string(containsString("Berta Ossa")));

        mvc.perform(taking(link, PASSWORD)).andExpect(status().isNotFound());
        mvc.perform(post("/sign-in").with(csrf()).param("username", mail).param("password", PASSWORD))
                .andExpect(redirectedUrl("/"));
    }

    @Test
    void expiredInvitationCanBeReplacedByANewOne() throws Exception {
        String mail = invited("Hugo Paz");
        String link = link(mail, "/invitation?token=");
        clock.advance(Duration.ofDays(15));
        mvc.perform(get(link)).andExpect(status().isNotFound());

        UUID person = jdbc.sql("SELECT id FROM person WHERE email = ?")
                .param(mail)
                .query(UUID.class)
                .single();
        sender.gone.clear();
        mvc.perform(post("/invitations/" + person + "/again").with(csrf()).with(as.visitor("admin")))
                .andExpect(redirectedUrl("/invitations"));
        String other = link(mail, "/invitation?token=");
        mvc.perform(get(link)).andExpect(status().isNotFound());
        mvc.perform(get(other)).andExpect(status().isOk());
    }

    @Test
    void passwordIsResetByMailWithoutRevealingWhetherTheAccountExists() throws Exception {
        String mail = invited("Lina Toro");
        mvc.perform(taking(link(mail, "/invitation?token="), PASSWORD)).andExpect(redirectedUrl("/"));
        sender.gone.clear();

        for (String who : new String[] {mail, "nadie-" + UUID.randomUUID()}) {
            mvc.perform(post("/forgotten-password").with(csrf()).param("who", who))
                    .andExpect(redirectedUrl("/forgotten-password"));
        }
        forgotten.requestLink(mail, "/", "10.1.1.1").join();
        String link = link(mail, "/new-password?token=");
        mvc.perform(post("/new-password")
                        .with(csrf())
                        .param("token", link.substring(link.indexOf('=') + 1))
                        .param("password", "otra puerta abierta"))
                .andExpect(redirectedUrl("/"));
        mvc.perform(post("/sign-in").with(csrf()).param("username", mail).param("password", PASSWORD))
                .andExpect(status().isUnauthorized());

        for (int i = 0; i < 4; i++) {
            forgotten.requestLink("alguien", "/", "10.1.1.2").join();
        }
        mvc.perform(get("/forgotten-password"))
                .andExpect(content().string(not(containsString("El envío de correo no está configurado"))));
    }

    private String invited(String name) throws Exception {
        String mail = "persona" + UUID.randomUUID().toString().substring(0, 8) + "@ejemplo.org";
        sender.gone.clear();
        mvc.perform(post("/invitations")
                        .with(csrf())
                        .with(as.visitor("admin"))
                        .param("displayName", name)
                        .param("email", mail)
                        .param("roles", "PROFESSIONAL"))
                .andExpect(redirectedUrl("/invitations"));
        return mail;
    }

    private static org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder taking(
            String link, String password) {
        return post("/invitation")
                .with(csrf())
                .param("token", link.substring(link.indexOf('=') + 1))
                .param("password", password);
    }

    /** Returns the link in the last mail sent to that address. */
    private String link(String mail, String path) {
        mailJob.run();
        String letter = sender.gone.stream()
                .filter(it -> it.reader().email().equals(mail))
                .reduce((one, other) -> other)
                .orElseThrow()
                .mail()
                .plain();
        return letter.substring(letter.indexOf(path)).lines().findFirst().orElseThrow();
    }

    private String kept(String mail) {
        return jdbc.sql(
                        "SELECT m.plain || m.html FROM notification_mail m JOIN person p ON p.id = m.person WHERE p.email = ?")
                .param(mail)
                .query(String.class)
                .single();
    }
}
