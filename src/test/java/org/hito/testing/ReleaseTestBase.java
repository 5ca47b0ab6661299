package org.hito.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.modelling.release.ActivateRelease;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.MovableClock;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.TaskForms;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base class of tests that activate a release: a set of BPMN models, forms and decision tables that a chamber has
 * customised. A test that follows an activation starts with a new installation.
 */
@HitoTest
public abstract class ReleaseTestBase {

    @LocalServerPort
    protected int port;

    @Autowired
    protected MockMvc mvc;

    @Autowired
    protected As as;

    @Autowired
    protected MovableClock clock;

    @Autowired
    protected CreationFixture creation;

    @Autowired
    protected ModelReleases releases;

    @Autowired
    protected ActivateRelease activation;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private ApplicationContext context;

    /** Restoring the new installation is much faster than deploying the standard models again. */
    @BeforeEach
    protected void restoreStandardRelease() throws SQLException, IOException, InterruptedException {
        if (!releases.active().isStandard()) {
            ClassIsolation.restore(context);
        }
    }

    /** The text of a shipped file, such as {@code bpmn/creation/phase-strategy.bpmn}. */
    protected static String shipped(String name) {
        return new String(ShippedModels.files().get(name), UTF_8);
    }

    /** Stores a draft with these own files, given as texts by name. */
    protected ModelRelease draft(Map<String, String> files) {
        Map<String, byte[]> contents = new TreeMap<>();
        files.forEach((name, text) -> contents.put(name, text.getBytes(UTF_8)));
        return releases.draft("", releases.active().id(), contents);
    }

    /** Activates these own files without a vote. They must pass the check. */
    protected ModelRelease activate(Map<String, String> files) {
        ModelRelease draft = draft(files);
        assertThat(releases.withoutProblems(draft).denial())
                .as("%s", releases.problems(draft))
                .isEmpty();
        return transaction.execute(status -> activation.execute(draft));
    }

    /** Activates faulty files, as an earlier version of Hito might have done. */
    protected ModelRelease activateUnchecked(Map<String, String> files) {
        return transaction.execute(status -> activation.execute(draft(files)));
    }

    /** Returns its id. */
    protected String proposeProject(Stage stage) {
        ObjectNode answers = creation.as(
                stage.director(),
                () -> creation.inTransaction(() -> {
                    TaskForms.PreparedForm form =
                            context.getBean(FormCommands.class).form("propose-project", stage.initiative(), true);
                    return stage.client().answer(form.schema(), form.initial());
                }));
        return JsonMapper.shared()
                .readTree(Answer.of(
                        mvc,
                        201,
                        post("/api/initiatives/" + stage.initiative() + "/projects")
                                .with(as.person(stage.director())),
                        "{\"data\":" + answers + "}"))
                .path("id")
                .asString();
    }
}
