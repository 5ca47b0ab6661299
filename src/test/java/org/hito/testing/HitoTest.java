package org.hito.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hito.admin.JobRunner;
import org.hito.council.minutes.MinutesFixture;
import org.hito.council.minutes.StubSessionReader;
import org.hito.council.round.CouncilFixture;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.TestPeople;
import org.hito.identity.web.TestSessions;
import org.hito.notification.NotificationFixture;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AliasFor;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/**
 * A test of the running application: a real server and {@code MockMvc}, on PostgreSQL with both roles. There are no demonstration
 * data, and neither the engine's jobs nor scheduled jobs run by themselves.
 *
 * <pre>{@code
 * @HitoTest
 * class SomethingTest {
 *     @LocalServerPort int port;
 *     @Autowired As as;                // requests in somebody's name
 *     @Autowired Community community;  // people and councils
 *     @Autowired MovableClock clock;   // the engine follows it, and it is released after each test
 * }
 * }</pre>
 *
 * All classes share one Spring context, but each starts with the database, files and caches of a new installation. The methods of
 * one class share their data. A property, an import or a mock bean needs an {@link OwnContext}. {@code @RecordApplicationEvents}
 * does not.
 *
 * @see DemoTest
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@AutoConfigureMockMvc
@ActiveProfiles("test")
@Import({
    As.class,
    Community.class,
    CouncilCommands.class,
    CouncilFixture.class,
    CreationFixture.class,
    JobRunner.class,
    LockRuleCheck.class,
    StubSessionReader.class,
    MinutesFixture.class,
    NotificationFixture.class,
    PausedJobs.class,
    SendsTwice.Hook.class,
    ResponseValidation.class,
    Statements.class,
    TestPeople.class,
    TestSessions.class
})
@MockitoSpyBean(types = PasswordEncoder.class)
@ContextConfiguration(initializers = {FreshDatabase.class, SharedDemonstration.class})
@TestExecutionListeners(
        listeners = {ClassIsolation.class, ClockReset.class, ResponseValidation.Listener.class},
        mergeMode = TestExecutionListeners.MergeMode.MERGE_WITH_DEFAULTS)
public @interface HitoTest {

    @AliasFor(annotation = SpringBootTest.class, attribute = "properties")
    String[] properties() default {};
}
