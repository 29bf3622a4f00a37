<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.syndic</groupId>
    <artifactId>syndic-parent</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>syndic-seata</artifactId>
  <description>A TCC participant for Apache Seata that pays with Syndic's holds.</description>

  <dependencies>
    <dependency>
      <groupId>org.syndic</groupId>
      <artifactId>syndic-sdk</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.seata</groupId>
      <artifactId>seata-all</artifactId>
      <version>${seata.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
