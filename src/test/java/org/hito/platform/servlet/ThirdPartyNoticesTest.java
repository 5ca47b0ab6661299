package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the build writes the third-party licence notices and that pages link to them. {@code JarIT} compares them
 * with the jar's libraries.
 */
@HitoTest
class ThirdPartyNoticesTest {

    private static final Path FRONTEND = Path.of("src/main/frontend");

    @Autowired
    MockMvc mvc;

    private String notices;

    @BeforeEach
    void followTheLinkWithoutSigningIn() throws Exception {
        String page = mvc.perform(get("/sign-in")).andReturn().getResponse().getContentAsString();
        Matcher link = Pattern.compile("/assets/third-party-notices[^\"]*").matcher(page);
        assertThat(link.find()).isTrue();
        notices = mvc.perform(get(link.group())).andReturn().getResponse().getContentAsString(StandardCharsets.UTF_8);
    }

    @Test
    void theJarHasTheSameText() throws IOException {
        assertThat(notices.substring(1))
                .isEqualTo(new ClassPathResource("META-INF/THIRD-PARTY-NOTICES.txt")
                        .getContentAsString(StandardCharsets.UTF_8));
    }

    @Test
    void theLicencesOfBpmnIoAreComplete() throws IOException {
        for (String library : List.of("bpmn-js", "dmn-js", "@bpmn-io/form-js-editor")) {
            String licence = Files.readString(FRONTEND.resolve("node_modules/" + library + "/LICENSE"));
            assertThat(notices).contains(licence.replace("\r", "").strip());
        }
    }

    @Test
    void browserLibrariesJavaLibrariesAndFontsAreListed() throws IOException {
        JsonNode dependencies =
                JsonMapper.shared().readTree(FRONTEND.resolve("package.json")).path("dependencies");
        assertThat(dependencies.properties())
                .isNotEmpty()
                .allSatisfy(it -> assertThat(notices)
                        .contains("=\n" + it.getKey() + " " + it.getValue().asString() + "\n"));
        assertThat(notices).contains("=\norg.camunda.bpm:camunda-engine ").doesNotContain("=\norg.junit");
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/pdf"))) {
            assertThat(files.map(it -> it.getFileName().toString()).filter(it -> it.endsWith(".ttf")))
                    .isNotEmpty()
                    .allSatisfy(font -> assertThat(notices).contains("=\n" + font.replaceAll("[-.].*", "") + "\n"));
        }
    }
}
