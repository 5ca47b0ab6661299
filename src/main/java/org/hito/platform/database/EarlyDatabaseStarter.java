package org.hito.platform.database;

import java.nio.file.Path;
import org.hito.platform.startup.DemoByDefault;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts the embedded database, if one is used, while Spring still reads its configuration. */
public class EarlyDatabaseStarter implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** Not a lambda: Spring cannot see a lambda's event type, and would catch an exception for every event and request. */
    private record StartupFailureListener(StartingDatabase database)
            implements ApplicationListener<ApplicationFailedEvent> {
        @Override
        public void onApplicationEvent(ApplicationFailedEvent failed) {
            database.abandon();
        }
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        String folder = context.getEnvironment().getProperty("hito.data-dir");
        if (folder != null && !DemoByDefault.hasExternalDatabase(context.getEnvironment())) {
            StartingDatabase database = StartingDatabase.begin(Path.of(folder));
            context.getBeanFactory().registerSingleton("startingDatabase", database);
            context.addApplicationListener(new StartupFailureListener(database));
        } else if (folder != null) {
            StagedData.resumeIn(Path.of(folder));
        }
    }
}
