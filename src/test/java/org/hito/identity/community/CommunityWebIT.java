package org.hito.identity.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.springframework.http.MediaType.APPLICATION_JSON;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.WorkingDays;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that the community's settings apply everywhere and are audited. */
@HitoTest
@AtDepth(Depth.CI)
class CommunityWebIT {

    private static final String PAGE = "/community";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    org.hito.testing.Community people;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    CommunityProfileRefresher communityProfileRefresher;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    WorkingDays days;

    private UUID admin;

    @BeforeEach
    void somebodyAdministers() {
        admin = people.person("rosa", "ADMINISTRATOR");
    }

    @AfterEach
    void asBefore() {
        jdbc.sql("DELETE FROM community_setting").update();
        communityProfileRefresher.afterSingletonsInstantiated();
    }

    @Test
    void nameTerritoryAndColourAppearOnThePublicPage() throws Exception {
        mvc.perform(post(PAGE)
                        .param(CommunityProfile.NAME, "  Cámara de   Armenia ")
                        .param(CommunityProfile.TERRITORY, "Quindío")
                        .param(CommunityProfile.COLOUR, "#f2b705")
                        .with(as.visitor(admin))
                        .with(csrf()))
                .andExpect(redirectedUrl(PAGE));

        mvc.perform(get("/public"))
                .andExpect(content()
                        .string(allOf(
                                containsString("Cámara de Armenia"),
                                containsString("Quindío"),
                                containsString("/public/look/f2b705.css"))));
        mvc.perform(get("/public/look/f2b705.css?v=2"))
                .andExpect(status().isOk())
                .andExpect(content().string(containsString("--brand:var(--lightningcss-light,#")));
        mvc.perform(get(PAGE).with(as.visitor(admin)))
                .andExpect(content().string(containsString("Nombre: de «Comunidad Cluster» a «Cámara de Armenia»")));
    }

    @Test
    void invalidSettingIsShownWithItsErrorAndNothingIsSaved() throws Exception {
        mvc.perform(post(PAGE)
                        .param(CommunityProfile.ZONE, "America/Lima")
                        .param(CommunityProfile.DAYS_OFF, "15/08 Fiestas\n31/02 nunca")
                        .with(as.visitor(admin))
                        .with(csrf()))
                .andExpect(status().isUnprocessableContent())
                .andExpect(content()
                        .string(allOf(
                                containsString("15/08 Fiestas\n31/02 nunca"),
                                containsString("«31/02 nunca» no es una fecha válida"))));
        assertThat(calendar.zone().getId()).isEqualTo("America/Bogota");
    }

    @Test
    void savingStoresFieldsAndLogoWithoutOverwritingAConcurrentChange() throws Exception {
        String opened = Answer.of(mvc, 200, get(PAGE).with(as.visitor(admin)))
                .replaceFirst("(?s).*name=\"_version\" value=\"([^\"]*)\".*", "$1");
        set(CommunityProfile.TERRITORY, "Quindío").andExpect(status().isOk());

        var page = multipart(PAGE)
                .file(new MockMultipartFile("picture", picture(Color.BLUE).getBytes()))
                .param(CommunityProfile.TERRITORY, "")
                .param("MACRO_AMOUNT", "500 millones")
                .param("_version", opened);
        mvc.perform(page.with(as.visitor(admin)).with(csrf())).andExpect(redirectedUrl(PAGE));

        mvc.perform(get(PAGE).with(as.visitor(admin)))
                .andExpect(content()
                        .string(allOf(
                                containsString("value=\"Quindío\""),
                                containsString("value=\"500.000.000\""),
                                containsString("Logo: otra imagen"),
                                containsString("Bogotá (-05:00)"))));
    }

    @Test
    void allErrorsAreShownAtOnceAndTheUploadedLogoIsKept() throws Exception {
        var page = multipart(PAGE)
                .file(new MockMultipartFile("picture", picture(Color.BLUE).getBytes()))
                .param("MACRO_AMOUNT", "mucho")
                .param(CommunityProfile.DAYS_OFF, "31/02 Nada\nlunes santo\n15/08 Fiestas");
        mvc.perform(page.with(as.visitor(admin)).with(csrf()))
                .andExpect(status().isUnprocessableContent())
                .andExpect(content()
                        .string(allOf(
                                containsString("no son fechas válidas: 31/02 Nada · lunes santo."),
                                containsString("Escriba un número entero"),
                                containsString("value=\"mucho\""),
                                containsString("class=\"logo-shown\""))));
    }

    @Test
    void changedTimeZoneAndDaysOffApplyToDateCalculations() throws Exception {
        LocalDate tuesday = LocalDate.of(2027, 9, 14);
        assertThat(days.isWorkingDay(tuesday)).isTrue();

        set(CommunityProfile.DAYS_OFF, "14/09 Fiestas").andExpect(status().isOk());
        set(CommunityProfile.ZONE, "Europe/Madrid").andExpect(status().isOk());

        assertThat(days.isWorkingDay(tuesday)).isFalse();
        assertThat(calendar.dayOf(Instant.parse("2027-09-14T23:00:00Z"))).isEqualTo(tuesday.plusDays(1));
    }

    @Test
    void holidaysFollowTheConfiguredCountryOrNone() throws Exception {
        LocalDate independenceOfColombia = LocalDate.of(2027, 7, 20);
        LocalDate independenceOfPeru = LocalDate.of(2027, 7, 28);
        assertThat(days.isWorkingDay(independenceOfColombia)).isFalse();

        set(CommunityProfile.HOLIDAYS, "PE").andExpect(status().isOk());
        assertThat(days.isWorkingDay(independenceOfColombia)).isTrue();
        assertThat(days.isWorkingDay(independenceOfPeru)).isFalse();

        set(CommunityProfile.HOLIDAYS, CommunityProfile.NO_COUNTRY).andExpect(status().isOk());
        assertThat(days.isWorkingDay(independenceOfPeru)).isTrue();
    }

    @Test
    void communityThresholdOverridesTheServerSettingAndMustBeANumber() throws Exception {
        set("MACRO_AMOUNT", "2.500.000.000")
                .andExpect(jsonPath("$.value").value("2500000000"))
                .andExpect(jsonPath("$.configured").value("1000000000"));
        set("MACRO_AMOUNT", "mucho").andExpect(status().isBadRequest());
    }

    @Test
    void logoIsServedAsPngAndNearlyWhiteOrInvalidImagesAreRejected() throws Exception {
        String name = com.jayway.jsonpath.JsonPath.read(
                mvc.perform(multipart("/api/community/logo")
                                .file(picture(Color.BLUE))
                                .with(as.person(admin)))
                        .andExpect(status().isOk())
                        .andReturn()
                        .getResponse()
                        .getContentAsString(),
                "$.value");
        mvc.perform(get("/public/look/" + name)).andExpect(content().contentType("image/png"));
        mvc.perform(get("/sign-in")).andExpect(content().string(containsString("/public/look/" + name)));

        mvc.perform(multipart("/community/logo")
                        .file(picture(Color.WHITE))
                        .with(as.visitor(admin))
                        .with(csrf()))
                .andExpect(status().isUnprocessableContent())
                .andExpect(content().string(containsString("casi blanco")));
        mvc.perform(multipart("/api/community/logo")
                        .file(new MockMultipartFile("file", "logo.png", "image/png", "no es una imagen".getBytes()))
                        .with(as.person(admin)))
                .andExpect(status().isBadRequest());
    }

    @Test
    void oversizedLogoErrorNamesTheExceededLimit() throws Exception {
        ByteArrayOutputStream wide = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(6001, 1, BufferedImage.TYPE_INT_RGB), "png", wide);

        mvc.perform(multipart("/api/community/logo")
                        .file("file", wide.toByteArray())
                        .header("Accept-Language", "en")
                        .with(as.person(admin)))
                .andExpect(jsonPath("$.detail", containsString("limit of 6,000 pixels")));
        mvc.perform(multipart("/api/community/logo")
                        .file("file", new byte[4_000_001])
                        .header("Accept-Language", "en")
                        .with(as.person(admin)))
                .andExpect(jsonPath("$.detail", containsString("limit of 4 MB")));
    }

    @Test
    void homePageShowsTheSetupChecklistOnlyToAdministrators() throws Exception {
        UUID director = people.person("ana", "DIRECTOR");

        mvc.perform(get("/").with(as.visitor(admin)))
                .andExpect(content()
                        .string(allOf(
                                containsString("Puesta en marcha"),
                                containsString("Indique el nombre y el territorio de la comunidad"),
                                containsString("Hacerlo ahora"))));
        mvc.perform(get("/").with(as.visitor(director)))
                .andExpect(content().string(not(containsString("Puesta en marcha"))));
        mvc.perform(get("/api/community/first-steps").with(as.person(director))).andExpect(status().isForbidden());
    }

    private org.springframework.test.web.servlet.ResultActions set(String setting, String value) throws Exception {
        return mvc.perform(put("/api/community/" + setting)
                .contentType(APPLICATION_JSON)
                .content("{\"value\":\"" + value + "\"}")
                .with(as.person(admin)));
    }

    /** Returns an image of a disc on a transparent background. */
    private static MockMultipartFile picture(Color colour) throws IOException {
        BufferedImage picture = new BufferedImage(900, 300, BufferedImage.TYPE_INT_ARGB);
        Graphics2D pen = picture.createGraphics();
        pen.setColor(colour);
        pen.fillOval(100, 20, 260, 260);
        pen.dispose();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(picture, "png", bytes);
        return new MockMultipartFile("file", "logo.png", "image/png", bytes.toByteArray());
    }
}
