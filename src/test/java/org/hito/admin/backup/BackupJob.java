package org.hito.admin.backup;

import org.hito.identity.DemoProfile;
import org.hito.platform.backup.BackupFolder;
import org.hito.platform.database.ConfiguredDatabase;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.mock.env.MockEnvironment;

/** Builds the nightly job for the running application, from the given settings alone. Test contexts make no backups themselves. */
final class BackupJob {

    private BackupJob() {}

    static Backups with(ApplicationContext context, String... settings) {
        return beans(context, settings).createBean(Backups.class);
    }

    static Backups in(ApplicationContext context, BackupFolder folder) {
        DefaultListableBeanFactory beans = beans(context);
        beans.destroySingleton("backupFolder");
        beans.registerSingleton("backupFolder", folder);
        return beans.createBean(Backups.class);
    }

    private static DefaultListableBeanFactory beans(ApplicationContext context, String... settings) {
        MockEnvironment environment = new MockEnvironment()
                .withProperty(
                        "hito.data-dir",
                        ConfiguredDatabase.data(context.getBean(ConfigurableEnvironment.class))
                                .toAbsolutePath()
                                .toString());
        TestPropertyValues.of(settings).applyTo(environment);
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory(context.getAutowireCapableBeanFactory());
        AutowiredAnnotationBeanPostProcessor autowiring = new AutowiredAnnotationBeanPostProcessor();
        autowiring.setBeanFactory(beans);
        beans.addBeanPostProcessor(autowiring);
        beans.setAutowireCandidateResolver(new ContextAnnotationAutowireCandidateResolver());
        beans.addEmbeddedValueResolver(environment::resolveRequiredPlaceholders);
        beans.registerSingleton("environment", environment);
        beans.registerSingleton("demoProfile", beans.createBean(DemoProfile.class));
        beans.destroySingleton("environment");
        beans.registerSingleton("backupFolder", beans.createBean(BackupFolder.class));
        return beans;
    }
}
