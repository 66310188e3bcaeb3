package io.aion.spring.audit;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Configures the audit log. Each service that accepts changes from users imports this class. */
@Configuration(proxyBeanMethods = false)
@Import({AuditLog.class, AuditFilter.class})
public class AuditConfiguration {}
